import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { healthy } from "./clusterNodes.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"
import { turns } from "./support.ts"

const lengths = [4, 64, 65, 3_000, 8_192, 8_193, 20_000, 65_536]

/** Returns a message that begins with its number. Its length and bytes depend on that number. */
const messageOf = (number: number, length = lengths[(number * 31) % lengths.length] ?? 4): Uint8Array<ArrayBuffer> => {
  const bytes = new Uint8Array(length).fill(number)
  new DataView(bytes.buffer).setUint32(0, number)
  return bytes
}

/** The ways in which a program transfers or reuses the memory of its bytes. */
const ways: ReadonlyArray<(bytes: Uint8Array<ArrayBuffer>) => unknown> = [
  ({ buffer }) => structuredClone(buffer, { transfer: [buffer] }),
  ({ buffer }) => buffer.transfer(),
  (bytes) => bytes.fill(0xff)
]

/** Sends resizable memory until V8 has optimised the code for it. Such code has misreported the `length` of transferred bytes. */
const warmUpWithResizable = Effect.fnUntraced(function* (
  outgoing: Channel.ByteSender,
  to: string,
  incoming: Channel.ByteChannel
) {
  const batch = [new Uint8Array(new ArrayBuffer(4, { maxByteLength: 8 })), new Uint8Array(4)]
  for (let round = 0; round < 5; round++) {
    const count = 1_000
    for (let sent = 0; sent < count; sent++) yield* outgoing.sendAll(to, sent % 2 === 0 ? batch : batch.slice(0, 1))
    for (let left = count * 1.5; left > 0;) left -= (yield* incoming.receive).length
  }
})

/** Collects the warnings that an effect logs. */
const warnings = () => {
  const lines: Array<string> = []
  const logger = Logger.make(({ message }) => void lines.push(String(message)))
  const keep = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
    effect.pipe(Effect.provide(Logger.layer([logger])), Effect.provideService(References.MinimumLogLevel, "Warn"))
  return { lines, keep }
}

export const transferring = (subject: TransportUnderTest): void => {
  describe.concurrent(`a program that transfers the buffers of messages sent over ${subject.name}`, () => {
    for (const security of ["plain", "psk"] as const) {
      for (const together of [1, 7]) {
        const how = together === 1 ? "one by one" : "many at once"
        it.live(`damages no message if it sends them ${how} in ${security} mode`, () => {
          const { keep, lines } = warnings()
          const check = Effect.gen(function* () {
            const { a, b } = yield* healthy(subject, security)
            const to = b.cluster.self.name
            const incoming = yield* b.cluster.unstableInternals().channels.open("bytes")
            const outgoing = yield* a.cluster.openSender("bytes")
            yield* warmUpWithResizable(outgoing, to, incoming)
            const count = 2_100
            const sending = Effect.gen(function* () {
              for (let first = 0; first < count; first += together) {
                const batch = Array.from({ length: together }, (_, index) => messageOf(first + index))
                yield* together === 1 ? outgoing.send(to, batch[0]!) : outgoing.sendAll(to, batch)
                batch.forEach((bytes, index) => {
                  const number = first + index
                  ways[number % ways.length]?.(bytes)
                })
              }
            })
            const came: Array<number> = []
            const reading = Effect.gen(function* () {
              while (came.at(-1) !== count - 1) {
                for (const { message } of yield* incoming.receive) {
                  const number = new DataView(message.buffer, message.byteOffset).getUint32(0)
                  assert.strictEqual(Buffer.compare(message, messageOf(number)), 0, `message ${number}`)
                  came.push(number)
                }
              }
            })
            yield* Effect.all([sending, reading], { concurrency: 2, discard: true })
            assert.deepStrictEqual(
              came,
              Array.from({ length: count }, (_, number) => number)
            )
            assert.deepStrictEqual(
              lines.filter((line) => line.includes("memory")),
              []
            )
          })
          return keep(check)
        })
      }
    }

    it.live("still sends the rest of a message that is only partly sent", () => {
      const { keep, lines } = warnings()
      const check = Effect.gen(function* () {
        const { a, b } = yield* healthy(subject, "psk")
        const to = b.cluster.self.name
        const outgoing = yield* a.cluster.openSender("bytes")
        const long = messageOf(1, 16_000_000)
        // The message needs about 60 round trips for its credit, so a few turns send only a part.
        const waiting = yield* Effect.forkChild(outgoing.send(to, long), { startImmediately: true })
        yield* turns
        long.buffer.transfer()
        const next = yield* Effect.forkChild(outgoing.send(to, messageOf(2, 500)), { startImmediately: true })
        const incoming = yield* b.cluster.unstableInternals().channels.open("bytes")
        const came: Array<Uint8Array> = []
        while (came.length < 2) for (const { message } of yield* incoming.receive) came.push(message)
        assert.strictEqual(
          Buffer.compare(Buffer.concat(came), Buffer.concat([messageOf(1, 16_000_000), messageOf(2, 500)])),
          0
        )
        yield* Fiber.joinAll([waiting, next])
        assert.deepStrictEqual(lines, [])
      })
      return keep(check)
    })

    it.live("gets an error if it sends the transferred bytes again", () =>
      Effect.gen(function* () {
        const { a, b } = yield* healthy(subject)
        const outgoing = yield* a.cluster.openSender("bytes")
        const incoming = yield* b.cluster.unstableInternals().channels.open("bytes")
        const to = b.cluster.self.name
        yield* outgoing.send(to, messageOf(1))
        const gone = messageOf(2)
        gone.buffer.transfer()
        for (const node of [to, a.cluster.self.name]) {
          const { message } = yield* Effect.flip(outgoing.send(node, gone))
          assert.include(message, "send a copy made with slice()")
        }
        yield* outgoing.send(to, messageOf(3))
        const came: Array<number> = []
        while (came.length < 2) for (const { message } of yield* incoming.receive) came.push(message.length)
        assert.deepStrictEqual(came, [messageOf(1).length, messageOf(3).length])
      })
    )

    it.live("still sends typed messages, and messages to itself, intact", () =>
      Effect.gen(function* () {
        const { a, b } = yield* healthy(subject)
        const open = Channel.make("typed", Schema.Struct({ bytes: Schema.Uint8ArrayFromBase64 }))
        const incoming = yield* Effect.provideService(open, Cluster.Cluster, b.cluster)
        const outgoing = yield* Effect.provideService(open, Cluster.Cluster, a.cluster)
        const own = yield* b.cluster.unstableInternals().channels.open("own")
        for (const [number, length] of lengths.entries()) {
          const [typed, bytes] = [messageOf(number, length), messageOf(number, length)]
          yield* outgoing.send(b.cluster.self.name, { bytes: typed })
          yield* own.send(b.cluster.self.name, bytes)
          for (const { buffer } of [typed, bytes]) buffer.transfer()
          const [received] = yield* own.receive
          assert.strictEqual(Buffer.compare(received.message, messageOf(number, length)), 0)
        }
        const came = yield* Stream.runCollect(Stream.take(incoming.messages, lengths.length))
        for (const [number, { message }] of came.entries()) {
          assert.strictEqual(Buffer.compare(message.bytes, messageOf(number, lengths[number])), 0)
        }
      })
    )
  })
}
