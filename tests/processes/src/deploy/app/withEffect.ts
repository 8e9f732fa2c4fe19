/** A node of the app that uses the Effect API. */
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Presence from "@gc/core/Presence"
import * as Program from "@gc/core/Program"
import * as Topics from "@gc/core/Topics"
import * as Static from "@gc/discovery-static"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Stream from "effect/Stream"
import type { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import { awaitTurn } from "../../rollout/node/turn.ts"
import type { Carrier, Job } from "../history.ts"
import { Cart, Coupon, EntitiesLive, Order, Refund, registrationTimeout } from "./entities.ts"
import { type Activity, isNew, Item, itemOf, options, receive, record, role, schedule, startTraffic } from "./self.ts"

const signature = { payload: Item, success: Item }

const Stock = RpcGroup.make(Rpc.make("Check", signature))
const Quotes = RpcGroup.make(Rpc.make("quote", signature))
const Discounts = RpcGroup.make(Rpc.make("discount", signature))

const answer = (carrier: Carrier) => (item: Item) => Effect.sync(() => receive(carrier, item))

const Live = Layer.mergeAll(
  EntitiesLive,
  Layer.provide(ClusterRpc.layerServer("stock", Stock), Stock.toLayer({ Check: answer("rpc payload") })),
  Layer.provide(Procedures.layerServer(Quotes), Quotes.toLayer({ quote: answer("procedure input") })),
  isNew
    ? Layer.provide(Procedures.layerServer(Discounts), Discounts.toLayer({ discount: answer("new procedure") }))
    : Layer.empty
).pipe(
  Layer.provideMerge(Cluster.layer(options)),
  Layer.provide([Static.layer(role.peers), Tcp.layer({ host: role.host, port: role.port })])
)

const follow = <A>(events: Stream.Stream<A>, onEvent: (event: A) => unknown) =>
  Effect.forkScoped(Stream.runForEach(events, (event) => Effect.sync(() => onEvent(event))))

const program = Effect.gen(function* () {
  yield* Effect.forkScoped(
    Effect.delay(
      Effect.sync(() => record({ is: "aged" })),
      registrationTimeout
    )
  )

  const presence = yield* Presence.make("shelves", Item)
  yield* follow(presence.changes, ({ _tag, value }) => _tag === "Set" && receive("presence", value))
  const entry = yield* presence.publish(role.id, itemOf(role.id))

  const topics = yield* Topics.make("stock", Item)
  yield* follow(yield* topics.subscribe("tea"), (event) => event._tag !== "Gap" && receive("topic", event.message))

  const stock = yield* ClusterRpc.makeClients("stock", Stock)
  const quotes = yield* Procedures.makeClients(Quotes)
  const discounts = yield* Procedures.makeClients(Discounts)
  const [cart, coupon] = [yield* Cart.client, yield* Coupon.client]

  const run = Effect.runPromiseWith(yield* Effect.context<WorkflowEngine>())
  const ask =
    (carrier: Carrier, call: (item: Item) => Effect.Effect<Item, unknown, WorkflowEngine>) => async (item: Item) =>
      receive(carrier, await run(call(item)), item.key)
  const asking = (job: Job, { key }: Item) => Effect.sync(() => record({ is: "asking", job, key }))
  const addToCart: Activity = [0, ask("entity result", (item) => cart(item.key).Add({ item }))]
  const added: ReadonlyArray<Activity> = [
    [500, ask("new procedure", discounts.any.discount)],
    [700, (item) => run(Effect.andThen(asking("coupon", item), coupon(item.key).Redeem({ item }, { discard: true })))],
    [700, (item) => run(Effect.andThen(asking("refund", item), Refund.execute({ item }, { discard: true })))]
  ]

  // A node that has not met the leader yet would make itself a second one.
  yield* (yield* Cluster.Cluster).awaitMembers(role.peers.length, { timeout: Infinity })
  yield* Layer.build(
    Leader.layerSchedule(schedule.name, { ...schedule.options, lastRun: Effect.undefined }, (due) =>
      Effect.sync(() => schedule.run(due))
    )
  )

  const stopTraffic = startTraffic([
    [200, ask("procedure output", quotes.any.quote)],
    [200, ask("rpc result", stock.any.Check)],
    [500, (item) => run(topics.publish("tea", item))],
    [500, (item) => run(entry.update(item))],
    addToCart,
    addToCart,
    [500, ask("workflow result", (item) => Effect.andThen(asking("order", item), Order.execute({ item })))],
    ...(isNew ? added : [])
  ])
  yield* Effect.addFinalizer(() => Effect.promise(stopTraffic))
  record({ is: "ready" })
  return yield* Effect.never
})

await awaitTurn()
Program.run(Effect.provide(role.isIdle ? Effect.never : Effect.scoped(program), Live))
