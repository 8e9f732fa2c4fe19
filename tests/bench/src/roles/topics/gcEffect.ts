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
import { type Client, type Message, type Subscriber, topic } from "./client.ts"
import { messageSchema } from "./schema.ts"

class Rooms extends Topics.Service<Rooms>()("bench/Rooms", { name: "rooms", schema: messageSchema }) {}
class Room extends Channel.Service<Room>()("bench/Room", { name: "room", schema: messageSchema }) {}

const clientOf = <Service>(
  service: Layer.Layer<Service, unknown, Cluster.Cluster>,
  makePublish: Effect.Effect<(message: Message) => Effect.Effect<unknown, unknown>, never, Service>,
  handlerOf: (onMessage: Subscriber["onMessage"]) => Layer.Layer<never, unknown, Service>
): Client => {
  const nodeOf = (name: string, seeds: ReadonlyArray<string>, secret: string) =>
    Layer.provideMerge(service, clusterOf(onTcp, "psk", `${name}@127.0.0.1` as NodeName, seeds, secret, false))
  return {
    publisher: async (secret) => {
      const runtime = ManagedRuntime.make(nodeOf("publisher", [], secret))
      const { self } = await runtime.runPromise(Cluster.Cluster)
      const publish = await runtime.runPromise(makePublish)
      return {
        address: self.addresses.map(Address.format).join(),
        publish: (messages) => Effect.runPromise(Effect.forEach(messages, publish, { discard: true }))
      }
    },
    subscriber: (secret, { address, name, onMessage }) =>
      ManagedRuntime.make(Layer.provide(handlerOf(onMessage), nodeOf(name, [address], secret))).runPromise(Effect.void)
  }
}

export const topics: Client = clientOf(
  Rooms.layer,
  Rooms.useSync((rooms) => (message: Message) => Effect.andThen(rooms.publish(topic, message), rooms.drain)),
  (onMessage) =>
    Rooms.layerHandler(topic, (event) =>
      event._tag === "Message" ? Effect.sync(() => onMessage(event.message)) : Effect.void
    )
)

export const channel: Client = clientOf(
  Room.layer,
  Room.useSync((room) => (message: Message) => room.broadcast(message)),
  (onMessage) => Room.layerHandler(({ message }) => Effect.sync(() => onMessage(message)))
)
