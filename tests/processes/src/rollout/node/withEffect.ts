/** A node that uses the Effect API. */
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Presence from "@gc/core/Presence"
import * as Program from "@gc/core/Program"
import * as Topics from "@gc/core/Topics"
import * as Gossip from "@gc/discovery-gossip"
import * as Static from "@gc/discovery-static"
import { make } from "@gc/node/effect"
import * as ClusterRpc from "@gc/rpc"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Metric from "effect/Metric"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { type Deed, type Id, job, type MemberEvent } from "../history.ts"
import { ParcelsLive, startErrands } from "./parcels.ts"
import { gossip, handle, listening, options, ownTopic, record, role, schedule, startTraffic } from "./self.ts"
import { serveSockets } from "./sockets.ts"
import { awaitTurn } from "./turn.ts"

const Numbered = Schema.Struct({ by: Schema.String, n: Schema.Int })

const Calls = RpcGroup.make(Rpc.make("Echo", { payload: Numbered, success: Schema.Int }))

const WiringLive =
  role.seed === undefined
    ? Layer.merge(Gossip.layer(gossip), Ws.layer(listening))
    : Layer.merge(Static.layer([role.seed]), Tcp.layer(listening))

const Live = ClusterRpc.layerServer("calls", Calls).pipe(
  Layer.provide(Calls.toLayer({ Echo: (question) => Effect.promise(() => handle(question)) })),
  Layer.merge(ParcelsLive),
  Layer.provideMerge(Cluster.layer(options)),
  Layer.provide(WiringLive)
)

const recordAll = <A>(events: Stream.Stream<A>, deedOf: (event: A) => Deed) =>
  Effect.forkScoped(Stream.runForEach(events, (event) => Effect.sync(() => record(deedOf(event)))))

const lead = Effect.acquireUseRelease(
  Effect.sync(() => record({ is: "leading", isLeading: true })),
  () => Effect.never,
  () => Effect.sync(() => record({ is: "leading", isLeading: false }))
)

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  yield* recordAll(
    Stream.filter(cluster.events, ({ _tag }) => _tag === "Up" || _tag === "Down" || _tag === "Left"),
    ({ _tag, member }) => ({ is: "seen", peer: member.metadata["id"] as Id, event: _tag.toLowerCase() as MemberEvent })
  )

  const channel = yield* Channel.make("numbers", Numbered)
  yield* recordAll(channel.messages, ({ message: { by, n } }) => ({ is: "heard", medium: "channel", from: by, n }))

  const presence = yield* Presence.make("online", Schema.Int)
  yield* recordAll(presence.changes, ({ _tag, key, value }) => ({
    is: "entry",
    owner: key,
    ...(_tag === "Set" && { n: value })
  }))

  const topics = yield* Topics.make("numbers", Numbered)
  const events = yield* topics.subscribe(ownTopic)
  record({ is: "subscribed", topic: ownTopic })
  yield* recordAll(events, (event) =>
    event._tag === "Gap"
      ? { is: "gap", node: event.from }
      : { is: "received", from: event.message.by, n: event.message.n }
  )

  const sockets = yield* Effect.acquireRelease(
    Effect.flatMap(make, (wrapped) => Effect.promise(() => serveSockets(wrapped))),
    ({ close }) => Effect.promise(close)
  )
  const entry = yield* presence.publish(role.id, 0)
  const clients = yield* ClusterRpc.makeClients("calls", Calls)
  const context = yield* Effect.context<never>()
  const run = Effect.runPromiseWith(context)
  const stopTraffic = startTraffic({
    call: (question) => run(clients.any.Echo(question)),
    publish: (topic, message) => run(topics.publish(topic, message)),
    broadcast: { channel: (message) => run(channel.broadcast(message)), "socket.io": sockets.emit },
    countMessages: (outcome) => {
      const series = Metric.snapshotUnsafe(context).find(
        ({ attributes, id }) => id === "gc_topic_messages_total" && attributes?.["outcome"] === outcome
      )
      return series?.type === "Counter" ? Number(series.state.count) : 0
    },
    announce: (n) => run(entry.update(n)),
    stopRest: yield* startErrands
  })
  yield* Effect.addFinalizer(() => Effect.promise(stopTraffic))

  // A node that has not met the leader yet would make itself a second one.
  yield* cluster.awaitMembers(role.nodes, { timeout: Infinity })
  record({ is: "candidate" })
  // gc would rightly repeat a run that it has interrupted.
  const runToEnd = (due: Date) => Effect.uninterruptible(Effect.promise(() => schedule.run(due)))
  const lastRun = Effect.sync(schedule.lastRun)
  const ScheduleLive = Leader.layerSchedule(schedule.name, { ...schedule.options, lastRun }, runToEnd)
  return yield* Layer.launch(Layer.merge(ScheduleLive, Leader.layer(job, lead)))
})

await awaitTurn()
Program.run(Effect.provide(Effect.scoped(program), Live))
