/** The topics and channels of `@gc/core` over TLS. They check each message against a schema, and pass it to a `layerHandler`. */
import * as Address from "@gc/core/Address"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import type { NodeName } from "@gc/core/NodeName"
import * as Topics from "@gc/core/Topics"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import { clusterOf, onTcp } from "../gc.ts"
import type { Client, Message, Publisher, Subscriber } from "./client.ts"
import { messageSchema } from "./schema.ts"

class Rooms extends Topics.Service<Rooms>()("bench/Rooms", { name: "rooms", schema: messageSchema }) {}
class Room extends Channel.Service<Room>()("bench/Room", { name: "room", schema: messageSchema }) {}

const clientOf = <Service>(
  service: Layer.Layer<Service, unknown, Cluster.Cluster>,
  makePublish: Effect.Effect<(message: Message) => Effect.Effect<unknown, unknown>, never, Service>,
  handlerOf: (subscriber: Subscriber) => Layer.Layer<never, unknown, Service>
): Client => {
  /** Without `peerExchange`, a node links only to the one at its subscriber's address. */
  const start = async (secret: string, subscriber?: Subscriber, peerExchange = false): Promise<Publisher> => {
    const { address = "", name = "publisher" } = subscriber ?? {}
    const seeds = address === "" ? [] : [address]
    const cluster = clusterOf(onTcp, "psk", `${name}@127.0.0.1` as NodeName, seeds, secret, peerExchange)
    const handler = subscriber === undefined ? Layer.empty : handlerOf(subscriber)
    const runtime = ManagedRuntime.make(handler.pipe(Layer.provideMerge(service), Layer.provideMerge(cluster)))
    const { self } = await runtime.runPromise(Cluster.Cluster)
    const publish = await runtime.runPromise(makePublish)
    return {
      address: self.addresses.map(Address.format).join(),
      publish: (messages) => Effect.runPromise(Effect.forEach(messages, publish, { discard: true }))
    }
  }
  return {
    publisher: (secret) => start(secret),
    subscriber: start,
    member: (secret, subscriber) => start(secret, subscriber, true)
  }
}

export const topics: Client = clientOf(
  Rooms.layer,
  Rooms.useSync((rooms) => (message: Message) => Effect.andThen(rooms.publish(message.room, message), rooms.drain)),
  ({ onMessage, topics }) => {
    const handle = (event: Topics.Event<Message>) =>
      event._tag === "Message" ? Effect.sync(() => onMessage(event.message)) : Effect.void
    return Layer.mergeAll(Layer.empty, ...topics.map((topic) => Rooms.layerHandler(topic, handle)))
  }
)

export const channel: Client = clientOf(
  Room.layer,
  Room.useSync((room) => (message: Message) => room.broadcast(message)),
  ({ onMessage }) => Room.layerHandler(({ message }) => Effect.sync(() => onMessage(message)))
)
