import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import type { OutboundFrame } from "@gc/core/Transport"
import { piecesOf } from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { healthy, type Node, sees, start } from "./clusterNodes.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"

const Note = Schema.Struct({ id: Schema.Number, text: Schema.String })

/** A schema whose messages are sent as JSON. */
const Dated = Schema.Struct({ id: Schema.Number, text: Schema.String, tags: Schema.Record(Schema.String, Schema.Null) })

const lengths = [0, 9, 700, 3_000, 8_180, 8_300, 16_384, 40_000, 65_530, 70_000, 200_000]
const letters = ["a", "b", "c", "ä", "€"]
const count = 400

/** Returns the text of a message, which depends on its number. */
const textOf = (id: number, seed: number): string =>
  (letters[(id + seed) % letters.length] ?? "").repeat(lengths[(id * id * 31 + id * 7 + seed) % lengths.length] ?? 0)

const on = (node: Node) => Effect.provideService(Cluster.Cluster, node.cluster)

/** Sends messages from one node to another, and checks each on arrival. Now and then another consumer takes over. */
const exchange = Effect.fnUntraced(function* (name: string, seed: number, from: Node, to: Node) {
  const open = (node: Node) =>
    seed % 2 === 0 ? on(node)(Channel.make(name, Note)) : on(node)(Channel.make(name, Dated))
  const incoming = yield* open(to)
  const outgoing = from === to ? incoming : yield* open(from)
  const send = (id: number) =>
    outgoing.send(to.cluster.self.name, { id, text: textOf(id, seed), tags: {} } as typeof Dated.Type)
  const sending = Effect.forEach(
    Array.from({ length: count }, (_, id) => id),
    send,
    { discard: true }
  )
  let next = 0
  const look = Effect.gen(function* () {
    while (next < count) {
      yield* Stream.runForEach(Stream.take(incoming.messages, Math.min(1 + (next % 50), count - next)), ({ message }) =>
        Effect.sync(() => {
          assert.strictEqual(message.id, next, "the next message")
          assert.isTrue(message.text === textOf(next, seed), `the text of message ${next}`)
          next++
        })
      )
    }
  })
  yield* Effect.all([sending, look], { concurrency: 2, discard: true })
})

export const typing = (subject: TransportUnderTest): void => {
  describe.concurrent(`typed messages over ${subject.name}`, () => {
    for (const security of ["plain", "psk"] as const) {
      it.live(`arrive intact and in order, in ${security} mode with many in flight`, () =>
        Effect.gen(function* () {
          const { a, b, isUndisturbed } = yield* healthy(subject, security)
          const all = ["self", "one", "two", "three"].map((name, seed) => exchange(name, seed, seed === 0 ? b : a, b))
          yield* Effect.all(all, { concurrency: "unbounded", discard: true })
          yield* isUndisturbed
        })
      )
    }

    it.live("don't overwrite sent frames that a wrapper around the connection has kept", () =>
      Effect.gen(function* () {
        const b = yield* start(subject, "b")
        const inner = subject.make({ host: "127.0.0.1", port: 0 })
        const kept: Array<readonly [piece: Uint8Array, copy: Uint8Array]> = []
        const keep = (frame: OutboundFrame): void => {
          for (const piece of piecesOf(frame).flat()) kept.push([piece, new Uint8Array(piece)])
        }
        const a = yield* start(subject, "a", {
          peers: [b.address],
          transport: {
            ...inner,
            dial: (...how) =>
              Effect.map(inner.dial(...how), (connection) => ({
                ...connection,
                send: (batch) =>
                  Effect.suspend(() => {
                    batch.forEach(keep)
                    return connection.send(batch)
                  })
              }))
          }
        })
        yield* sees(a, "a", "b")
        yield* exchange("kept", 0, a, b)
        assert.isAbove(kept.length, count)
        for (const [piece, copy] of kept) assert.strictEqual(Buffer.compare(piece, copy), 0)
      })
    )
  })
}
