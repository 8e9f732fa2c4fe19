/**
 * This program joins two clusters, each with its own service key, name, cookie and port.
 *
 * It prints the members of both, and exits:
 *
 *     node apps/examples/src/two-clusters.ts
 */
import { Channel, Cluster, Program } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"

class Orders extends Context.Service<Orders, Cluster.Service>()("examples/Orders") {}

class Billing extends Context.Service<Billing, Cluster.Service>()("examples/Billing") {}

// Both clusters can share these layers, because they hold no state that belongs to a cluster.
const Network = Layer.mergeAll(Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 }))

const OrdersLive = Layer.effect(
  Orders,
  Cluster.make({ cluster: "orders", node: "both@127.0.0.1", cookie: process.env["ORDERS_COOKIE"] })
).pipe(Layer.provide(Network))

const BillingLive = Layer.effect(
  Billing,
  Cluster.make({ cluster: "billing", node: "both@127.0.0.1", cookie: process.env["BILLING_COOKIE"] })
).pipe(Layer.provide(Network))

class Invoices extends Channel.Service<Invoices>()("examples/Invoices", {
  name: "invoices",
  schema: Schema.Struct({ order: Schema.Int })
}) {}

// A service belongs to whichever cluster you provide to its layer as the Cluster service.
const InvoicesLive = Layer.provide(Invoices.layer, Layer.effect(Cluster.Cluster, Billing))

const describe = (cluster: Cluster.Service) =>
  Effect.map(
    cluster.members,
    (members) => `${cluster.self.cluster}: ${members.map((member) => member.name).join(", ")}\n`
  )

const program = Effect.gen(function* () {
  const orders = yield* Orders
  const billing = yield* Billing

  const invoices = yield* Invoices
  yield* invoices.broadcast({ order: 1 })

  process.stdout.write((yield* describe(orders)) + (yield* describe(billing)))
})

Program.run(Effect.provide(program, Layer.provideMerge(InvoicesLive, [OrdersLive, BillingLive])))
