/** The dialing end of gc's channel of bytes. */
import * as Channel from "@gc/core/Channel"
import type { NodeName } from "@gc/core/NodeName"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import { calling } from "./calling.ts"
import { batchOf, type Client, messagesOf, numbered, numberOf } from "./sink.ts"

/** Runs an effect in the runtime of the node. */
export type Run = <A>(effect: Effect.Effect<A, unknown>) => Promise<A>

/** Opens the channel. The clients send in batches or one message at a time. */
export const makeBytesClient = (peer: NodeName) =>
  Effect.gen(function* () {
    const channel = yield* Channel.bytes("bytes")
    const waiting = new Map<number, Deferred.Deferred<void>>()
    let next = 0
    const replies = Effect.gen(function* () {
      while (true) {
        for (const { message } of yield* channel.receive) {
          const id = numberOf(message)
          const reply = waiting.get(id)
          waiting.delete(id)
          if (reply !== undefined) Deferred.doneUnsafe(reply, Effect.void)
        }
      }
    })
    yield* Effect.forkScoped(replies)

    const inBatches = Effect.fnUntraced(function* (size: number, count: number) {
      const messages = messagesOf(size)
      const max = batchOf(size)
      for (let index = 0; index < count;) {
        const batch: Array<Uint8Array> = []
        for (const end = Math.min(count, index + max); index < end; index++) {
          batch.push(messages[index & 15] as Uint8Array)
        }
        yield* channel.sendAll(peer, batch)
      }
    })
    const oneByOne = Effect.fnUntraced(function* (size: number, count: number) {
      const messages = messagesOf(size)
      for (let index = 0; index < count; index++) {
        yield* channel.send(peer, messages[index & 15] as Uint8Array)
      }
    })
    // Like a call of the raw subjects, it has one object to wait on, and no generator.
    const call = (size: number) => {
      const id = next++ >>> 0
      const reply = Deferred.makeUnsafe<void>()
      waiting.set(id, reply)
      return Effect.flatMap(channel.send(peer, numbered(size, id)), () => Deferred.await(reply))
    }
    const { pings, requests } = calling(call)
    return (run: Run, batched: boolean): Client => ({
      flood: (size, count) => run(batched ? inBatches(size, count) : oneByOne(size, count)),
      ping: (size, count) => run(pings(size, count)),
      request: (size, count, concurrency) => run(requests(size, count, concurrency))
    })
  })
