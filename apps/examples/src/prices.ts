/**
 * Every node answers questions about prices, and asks one of the nodes for a price every two seconds.
 *
 * Run this in two terminals or more:
 *
 *     node apps/examples/src/prices.ts
 *
 * Each node logs the calls that it receives and the answers that it gets. Press Ctrl-C to leave the cluster.
 */
import { Cluster, Program } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Schedule, Schema } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"

const group = RpcGroup.make(Rpc.make("Price", { payload: { product: Schema.String }, success: Schema.Finite }))
class Prices extends ClusterRpc.Service<Prices>()("examples/Prices", { name: "prices", group }) {}

const handlers = group.toLayer({
  Price: ({ product }, { headers }) =>
    Effect.as(Effect.log(`${ClusterRpc.callerOf(headers)} asks what ${product} cost`), 0.4)
})

const program = Effect.gen(function* () {
  const prices = yield* Prices
  const ask = prices.any.Price({ product: "apples" }).pipe(
    Effect.flatMap((price) => Effect.log(`apples cost ${price}`)),
    // A call can fail, for example if its server has just crashed.
    Effect.catch((error) => Effect.logWarning(error.message))
  )
  yield* Effect.repeat(ask, Schedule.spaced("2 seconds"))
})

const ClusterLive = Cluster.layer({ cluster: "shop" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)
const PricesLive = Layer.merge(Prices.layer, Prices.layerServer()).pipe(Layer.provide(handlers))

Program.run(Effect.provide(program, Layer.provide(PricesLive, ClusterLive)))
