/** `@gc/core/Topics` over TLS. It checks each message against a schema. */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import type { NodeName } from "@gc/core/NodeName"
import * as Topics from "@gc/core/Topics"
import * as Effect from "effect/Effect"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Stream from "effect/Stream"
import { clusterOf, fatal, onTcp } from "../gc.ts"
import { type Client, type Message, topic } from "./client.ts"
import { messageSchema } from "./schema.ts"

const makeRooms = Topics.make("rooms", messageSchema)

const runtimeOf = (name: string, seeds: ReadonlyArray<string>, secret: string) =>
  ManagedRuntime.make(clusterOf(onTcp, "psk", `${name}@127.0.0.1` as NodeName, seeds, secret, false))

export const topics: Client = {
  publisher: async (secret) => {
    const runtime = runtimeOf("publisher", [], secret)
    const { self } = await runtime.runPromise(Cluster.Cluster)
    const rooms = await runtime.runPromise(makeRooms)
    const publish = (message: Message) => Effect.andThen(rooms.publish(topic, message), rooms.drain)
    return {
      address: self.addresses.map(Address.format).join(),
      publish: (messages) => Effect.runPromise(Effect.forEach(messages, publish, { discard: true }))
    }
  },
  subscriber: async (secret, { address, name, onMessage }) => {
    const read = Effect.gen(function* () {
      const rooms = yield* makeRooms
      yield* Stream.runForEach(yield* rooms.subscribe(topic), (event) =>
        event._tag === "Message" ? Effect.sync(() => onMessage(event.message)) : Effect.void
      )
    })
    runtimeOf(name, [address], secret).runPromise(Effect.scoped(read)).catch(fatal)
  }
}
