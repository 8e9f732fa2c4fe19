import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Latch from "effect/Latch"
import * as Logger from "effect/Logger"
import * as Schema from "effect/Schema"
import * as SchemaGetter from "effect/SchemaGetter"
import * as Stream from "effect/Stream"
import { Breaks } from "../../../../src/safeguards/internal/breaks.ts"
import { quietMailboxes } from "./quietMailboxes.ts"
import { messageCodec } from "../../../../src/cluster/internal/channel/messageCodec.ts"
import { skipReporter } from "../../../../src/cluster/internal/channel/skippedMessages.ts"
import type { FeatureNode } from "../../../../src/cluster/internal/extension/privateParts.ts"
import { typedMessages } from "../../../../src/cluster/internal/channel/typedReader.ts"
import { frameCost } from "../../../../src/protocol/channel/sendWindow.ts"

type AnySchema = Schema.Codec<unknown, unknown>

/** A string schema with effects, which wait while `gate` is closed. "stop" interrupts them. */
const makeLater = () => {
  const gate = Latch.makeUnsafe(true)
  const state = { begun: 0 }
  const schema = Schema.String.pipe(
    Schema.decodeTo(Schema.String, {
      decode: SchemaGetter.transformEffect((text) => {
        state.begun++
        return text === "stop" ? Effect.interrupt : Effect.as(Effect.andThen(Effect.yieldNow, gate.await), text)
      }),
      encode: SchemaGetter.passthrough()
    })
  )
  return { gate, state, schema }
}

const encoded = (schema: AnySchema, message: unknown, compact: boolean): Uint8Array => {
  const codec = messageCodec(schema)
  const value = codec.encode === undefined ? message : Effect.runSync(codec.encode(message))
  const bytes = compact ? codec.compact(value) : codec.json(value)
  if (bytes instanceof Uint8Array) return bytes
  throw new Error("the message has no such form")
}

/** A channel whose messages are lent. Their memory is freed as soon as it is released. */
const opened = (schema: AnySchema) => {
  const mailboxes = quietMailboxes()
  const mailbox = mailboxes.open("typed")
  if (mailbox === undefined) throw new Error("the channel is open already")
  const credit = { released: 0 }
  const deliver = (bytes: Uint8Array): void => {
    const memory = Uint8Array.from(bytes)
    const release = (cost: number): void => {
      credit.released += cost
      memory.buffer.transfer(0)
    }
    mailboxes.deliver("typed", "a@host", memory, { isLent: true, release }, undefined, () => 0)
    mailboxes.wake()
  }
  const codec = messageCodec(schema)
  let decoded = 0
  const decode = (bytes: Uint8Array) => {
    decoded++
    return codec.decode(bytes)
  }
  const node = {
    self: { cluster: "shop", name: "b@host" },
    tools: { countDiscarded: () => {} }
  } as unknown as FeatureNode
  const reportSkipped = Effect.runSync(skipReporter(node, "typed"))
  const messages = typedMessages({ mailbox, breaks: new Breaks(() => 0, Infinity) }, decode, reportSkipped)
  const take = (count: number) =>
    Effect.map(Stream.runCollect(Stream.take(messages, count)), (all) => all.map(({ message }) => message))
  return { credit, deliver, mailboxes, messages, take, decoded: () => decoded }
}

const text = "ä€😀".repeat(100) + "x".repeat(100_000)

const kinds: ReadonlyArray<readonly [what: string, schema: AnySchema, message: unknown, compact: boolean]> = [
  ["compact texts", Schema.Struct({ text: Schema.String }), { text }, true],
  ["compact ASCII texts", Schema.Array(Schema.String), ["x".repeat(20), "y".repeat(2_000_000)], true],
  ["JSON", Schema.Unknown, { text, more: [1, null, "two"] }, false],
  ["compact bytes", Schema.Uint8ArrayFromBase64, new Uint8Array(5_000).fill(7), true],
  ["bytes in JSON", Schema.Uint8ArrayFromHex, new Uint8Array(5_000).fill(7), false],
  ["effects of a schema", makeLater().schema, text, false]
]

describe("the messages of a typed channel", () => {
  for (const [what, schema, message, compact] of kinds) {
    it.effect(`are unchanged when their memory is freed: ${what}`, () =>
      Effect.gen(function* () {
        const { credit, deliver, take } = opened(schema)
        const bytes = encoded(schema, message, compact)
        for (let index = 0; index < 3; index++) deliver(bytes)
        const all = yield* take(3)
        assert.strictEqual(credit.released, 3 * (bytes.length + frameCost))
        assert.deepStrictEqual(all, [message, message, message])
      })
    )
  }

  it.effect("are decoded one by one, and each releases its memory", () =>
    Effect.gen(function* () {
      const { credit, decoded, deliver, mailboxes, take } = opened(Schema.String)
      const bytes = encoded(Schema.String, "x".repeat(100_000), true)
      for (let index = 0; index < 5; index++) deliver(bytes)
      for (let count = 1; count <= 3; count++) {
        yield* take(1)
        assert.strictEqual(decoded(), count)
        assert.strictEqual(credit.released, count * (bytes.length + frameCost))
      }
      mailboxes.close("typed")
      assert.strictEqual(credit.released, 5 * (bytes.length + frameCost))
    })
  )

  it.effect("are kept for the next consumer if one is interrupted during the effects of the schema", () =>
    Effect.gen(function* () {
      const { gate, schema, state } = makeLater()
      const { deliver, take } = opened(schema)
      for (const message of ["first", "second", "third"]) deliver(encoded(schema, message, false))
      gate.closeUnsafe()
      const reader = yield* Effect.forkChild(take(3), { startImmediately: true })
      yield* Effect.yieldNow
      assert.strictEqual(state.begun, 1)
      yield* Fiber.interrupt(reader)
      gate.openUnsafe()
      assert.deepStrictEqual(yield* take(3), ["first", "second", "third"])
    })
  )

  it.effect("go to a waiting consumer if another one is interrupted during the effects of the schema", () =>
    Effect.gen(function* () {
      const { gate, schema, state } = makeLater()
      const { deliver, take } = opened(schema)
      gate.closeUnsafe()
      deliver(encoded(schema, "only", false))
      const reader = yield* Effect.forkChild(take(1), { startImmediately: true })
      const waiting = yield* Effect.forkChild(take(1), { startImmediately: true })
      yield* Effect.yieldNow
      assert.strictEqual(state.begun, 1)
      yield* Fiber.interrupt(reader)
      gate.openUnsafe()
      assert.deepStrictEqual(yield* Fiber.join(waiting), ["only"])
    })
  )

  it.effect("are skipped, counted and logged once if they do not decode", () =>
    Effect.gen(function* () {
      const { schema } = makeLater()
      const { credit, deliver, take } = opened(schema)
      const lines: Array<unknown> = []
      const logger = Logger.make(({ message }) => void lines.push(message))
      const all = ["first", "stop", 5, "last"].map((value) => Buffer.from(JSON.stringify(value)))
      all.splice(2, 0, Buffer.from("no JSON"))
      for (const bytes of all) deliver(bytes)
      const taken = yield* Effect.provide(take(2), Logger.layer([logger]))
      assert.deepStrictEqual(taken, ["first", "last"])
      assert.strictEqual(lines.length, 1)
      assert.strictEqual(
        credit.released,
        all.reduce((sum, { length }) => sum + length + frameCost, 0)
      )
    })
  )
})
