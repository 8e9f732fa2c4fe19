import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { randomBytes } from "node:crypto"
import { isDeepStrictEqual } from "node:util"
import { healthy } from "./clusterNodes.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

const sizes = [0, 3, 64, 65, 500, 1_024, 2_100, 4_096, 16_384, 40_000, 65_536, 70_000, 200_000]
const count = 600

/** The memory of all messages. It never changes. */
const source = new Uint8Array(randomBytes(200_000 + count))

/**
 * Returns the functions that make and check the messages of a channel. Their lengths and bytes depend on their numbers.
 */
const messagesOf = (seed: number) => {
  const sizeOf = (index: number): number => sizes[(index * index * 31 + index * 7 + seed) % sizes.length] ?? 0
  const make = (index: number): Uint8Array => source.subarray(index, index + sizeOf(index))
  const check = (bytes: Uint8Array, index: number): void => {
    assert.strictEqual(bytes.length, sizeOf(index), `the length of message ${index}`)
    assert.strictEqual(Buffer.compare(bytes, make(index)), 0, `the bytes of message ${index}`)
  }
  return { make, check }
}

/** Waits this many turns of the event loop, in which sockets are read. */
const turns = (left: number): Effect.Effect<void> =>
  left === 0
    ? Effect.void
    : Effect.andThen(
        Effect.callback<void>((resume) => void setImmediate(() => resume(Effect.void))),
        Effect.suspend(() => turns(left - 1))
      )

const Letter = Schema.Struct({ id: Schema.Number, text: Schema.String })
type Letter = typeof Letter.Type

/** Messages of all lengths with different strings, in ASCII and Latin-1. */
const letters: ReadonlyArray<Letter> = Array.from({ length: count }, (_, id) => {
  const text = Buffer.from(messagesOf(id).make(id)).toString(id % 2 === 0 ? "latin1" : "hex")
  return { id, text }
})

type Batch = ReadonlyArray<Channel.Message<Uint8Array>>

export const lending = (subject: TransportUnderTest): void => {
  describe.concurrent(`messages that are consumed in place over ${subject.name}`, () => {
    for (const security of ["plain", "psk"] as const) {
      it.live(
        `keep their bytes until the effect of the consumer has ended, in ${security} mode with many in flight`,
        () =>
          Effect.gen(function* () {
            const { a, b, isUndisturbed } = yield* healthy(subject, security)
            const exchange = Effect.fnUntraced(function* (name: string, seed: number) {
              const from = seed === 0 ? b : a
              const to = yield* b.cluster.unstableInternals().channels.open(name)
              const sender = yield* from.cluster.openSender(name)
              const { check, make } = messagesOf(seed)
              const sending = Effect.gen(function* () {
                for (let index = 0; index < count;) {
                  const batch = Array.from({ length: Math.min(1 + (index % 9), count - index) }, () => make(index++))
                  yield* sender.sendAll(b.cluster.self.name, batch)
                }
              })
              const fiber = yield* Effect.forkChild(sending)
              const kept: Array<Uint8Array> = []
              let next = 0
              const look = (messages: Batch, first: number): void =>
                messages.forEach(({ message }, index) => check(message, first + index))
              for (let round = seed; next < count; round++) {
                if (round % 10 === 9) {
                  // The program keeps some messages of a channel, and releases the others.
                  const messages = yield* to.receive
                  look(messages, next)
                  kept[next] = (messages[0] as Channel.Message<Uint8Array>).message
                  next += messages.length
                  continue
                }
                yield* to.consume((messages) => {
                  const first = next
                  next += messages.length
                  look(messages, first)
                  return Effect.map(turns(round % 4), () => look(messages, first))
                })
              }
              yield* Fiber.join(fiber)
              kept.forEach(check)
            })
            const before = source.slice()
            // The first channel sends to its own node, so its messages are in the memory of the sender.
            const all = ["self", "one", "two", "three"].map((name, seed) => exchange(name, seed))
            yield* Effect.all(all, { concurrency: "unbounded", discard: true })
            assert.strictEqual(Buffer.compare(source, before), 0, "sent bytes never change")
            yield* isUndisturbed
          })
      )
    }

    it.live("are decoded by typed channels to values that stay intact while readers come and go", () =>
      Effect.gen(function* () {
        const { a, b, isUndisturbed } = yield* healthy(subject, "plain")
        const on = <A, E, R>({ cluster }: typeof a, effect: Effect.Effect<A, E, R | Cluster.Cluster>) =>
          Effect.provideService(effect, Cluster.Cluster, cluster)
        const exchange = Effect.fnUntraced(function* (name: string, schema: Schema.Codec<Letter, unknown>) {
          const sender = yield* on(a, Channel.make(name, schema))
          const { messages } = yield* on(b, Channel.make(name, schema))
          const sending = Effect.forEach(letters, (letter) => sender.send(b.cluster.self.name, letter), {
            discard: true
          })
          yield* Effect.forkScoped(sending)
          const kept: Array<Letter> = []
          for (let reader = 0; kept.length < count; reader++) {
            const some = yield* Stream.runCollect(
              Stream.take(messages, Math.min(1 + (reader % 50), count - kept.length))
            )
            kept.push(...some.map(({ message }) => message))
            yield* turns(reader % 3)
          }
          assert.isTrue(isDeepStrictEqual(kept, letters), `all messages of ${name}`)
        })
        yield* Effect.all([exchange("compact", Letter), exchange("json", Schema.Any)], {
          concurrency: 2,
          discard: true
        })
        yield* isUndisturbed
      })
    )

    it.live("stay intact if they are forwarded, to others or this node, beyond the consumer's effect", () =>
      Effect.gen(function* () {
        const { a, b, isUndisturbed } = yield* healthy(subject, "plain")
        const there = yield* b.cluster.unstableInternals().channels.open("there")
        const [back, again] = [yield* b.cluster.openSender("back"), yield* b.cluster.openSender("again")]
        const own = yield* b.cluster.unstableInternals().channels.open("again")
        const returned = yield* a.cluster.unstableInternals().channels.open("back")
        const { check, make } = messagesOf(0)
        const all = Array.from({ length: count }, (_, index) => make(index))
        const sender = yield* a.cluster.openSender("there")
        const sending = Effect.forEach(all, (bytes) => sender.send(b.cluster.self.name, bytes))
        const relayed = there.consume((messages) =>
          Effect.forEach(messages, ({ from, message }) =>
            Effect.andThen(back.send(from, message), again.send(b.cluster.self.name, message))
          )
        )
        const reading = Effect.fnUntraced(function* ({ receive }: typeof own) {
          for (let next = 0; next < count;) for (const { message } of yield* receive) check(message, next++)
        })
        const arriving = Effect.all([sending, reading(returned), reading(own)], { concurrency: 3, discard: true })
        yield* Effect.raceFirst(arriving, Effect.forever(relayed))
        yield* isUndisturbed
      })
    )
  })
}
