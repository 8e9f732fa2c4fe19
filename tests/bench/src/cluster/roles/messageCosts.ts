/** The batches of `costs.ts` for topics, channels and presence. */
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Presence from "@gc/core/Presence"
import * as Topics from "@gc/core/Topics"
import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { small } from "../../calls/costSchemas.ts"
import type { Work } from "./effectTurns.ts"
import { Arrivals, type Batch, keys, keySets } from "./turns.ts"

type Node = Context.Context<Cluster.Cluster>

const { schema, value } = small

class Events extends Topics.Service<Events>()("bench/Events", { name: "events", schema }) {}
class Jobs extends Channel.Service<Jobs>()("bench/Jobs", { name: "jobs", schema }) {}

export const makeMessageBatches = Effect.fnUntraced(function* (sender: Node, receiver: Node) {
  const [onSender, onReceiver] = [Effect.provide(sender), Effect.provide(receiver)]
  const { self } = yield* onReceiver(Cluster.Cluster)
  const arrivals = new Arrivals()
  const allArrived = Effect.promise(() => arrivals.take(keys.length))
  const read = (stream: Stream.Stream<unknown, unknown>) =>
    Effect.forkScoped(Stream.runForEachArray(stream, ({ length }) => Effect.sync(() => arrivals.add(length))))
  const sending = <A>(items: ReadonlyArray<A>, send: (item: A) => Work): Batch<Work> => [
    items.length,
    Effect.andThen(Effect.forEach(items, send, { discard: true }), allArrived)
  ]

  const publisher = yield* onSender(Topics.make("rooms", schema))
  const subscriber = yield* onReceiver(Topics.make("rooms", schema))
  yield* read(yield* subscriber.subscribe("lobby"))
  const subscribeAndClose = (set: ReadonlyArray<string>): Work =>
    Effect.scoped(Effect.forEach(set, (key) => subscriber.subscribe(key), { discard: true }))
  const subscription: Batch<Work> = [keys.length, Effect.forEach(keySets, subscribeAndClose, { discard: true })]

  const channel = yield* onSender(Channel.make("notes", schema))
  yield* read((yield* onReceiver(Channel.make("notes", schema))).messages)

  const events = yield* onSender(Topics.make("events", schema))
  const jobs = yield* onSender(Channel.make("jobs", schema))
  const handler = () => Effect.sync(() => arrivals.add(1))
  const handlers = Layer.merge(Events.layerHandler("lobby", handler), Jobs.layerHandler(handler))
  yield* onReceiver(Layer.build(Layer.provide(handlers, [Events.layer, Jobs.layer])))

  const online = yield* onSender(Presence.make("online", Schema.Int))
  yield* read((yield* onReceiver(Presence.make("online", Schema.Int))).changes)
  const entries = yield* Effect.forEach(keys, (key) => online.publish(key, 0))
  yield* allArrived
  let updates = 0

  return {
    topicMessage: sending(keys, () => publisher.publish("lobby", value)),
    subscription,
    typedChannelMessage: sending(keys, () => channel.send(self.name, value)),
    topicHandler: sending(keys, () => events.publish("lobby", value)),
    channelHandler: sending(keys, () => jobs.send(self.name, value)),
    presenceUpdate: sending(entries, (entry) => entry.update(++updates))
  }
})
