import { assert, describe, it } from "@effect/vitest"
import * as BigDecimal from "effect/BigDecimal"
import * as DateTime from "effect/DateTime"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Equal from "effect/Equal"
import * as Exit from "effect/Exit"
import * as HashMap from "effect/HashMap"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import { EncodeFailed } from "../../../../src/cluster/ChannelError.ts"
import { messageCodec } from "../../../../src/cluster/internal/channel/messageCodec.ts"
import { jsonConversion } from "../../../../src/cluster/internal/channel/typedJson.ts"

type AnySchema = Schema.Codec<unknown, unknown>
type Row = readonly [what: string, schema: AnySchema, message: unknown]

/** The JSON that a sender writes. */
const textOf = Effect.fnUntraced(function* (schema: AnySchema, message: unknown) {
  const { encode, json } = messageCodec(schema)
  const bytes = json(encode === undefined ? message : yield* encode(message))
  return bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : yield* bytes
})

const read = (schema: AnySchema, text: string) => messageCodec(schema).decode(Buffer.from(text))

/** The JSON that the releases without conversions write. */
const olderTextOf = (schema: AnySchema, message: unknown): string => JSON.stringify(Schema.encodeSync(schema)(message))

const at = new Date("2026-03-01T12:00:00.000Z")

class Order extends Schema.Class<Order>("Order")({ at: Schema.Date, cents: Schema.BigInt }) {}
class Note extends Schema.Class<Note>("Note")({ text: Schema.optional(Schema.String) }) {}

interface Tree {
  readonly at: Date
  readonly children: ReadonlyArray<Tree>
}
const Tree: Schema.Codec<Tree> = Schema.Struct({ at: Schema.Date, children: Schema.Array(Schema.suspend(() => Tree)) })

interface List {
  readonly next?: List | undefined
}
const List: Schema.Codec<List> = Schema.Struct({ next: Schema.optional(Schema.suspend(() => List)) })

const Event = Schema.Union([
  Schema.TaggedStruct("Shipped", { at: Schema.Date }),
  Schema.TaggedStruct("Noted", { text: Schema.optional(Schema.String), extra: Schema.Unknown })
])

const converted: ReadonlyArray<Row> = [
  ["a date", Schema.Date, at],
  ["a bigint", Schema.BigInt, 2n ** 70n],
  ["a literal bigint", Schema.Literal(7n), 7n],
  ["an option", Schema.Option(Schema.FiniteFromString), Option.some(7)],
  ["an empty option", Schema.Option(Schema.Date), Option.none()],
  ["bytes", Schema.Uint8Array, Uint8Array.of(0, 255)],
  ["a class", Order, new Order({ at, cents: 1n })],
  ["a map", Schema.ReadonlyMap(Schema.String, Order), new Map([["a", new Order({ at, cents: 1n })]])],
  ["a set", Schema.ReadonlySet(Schema.Number), new Set([1, Infinity])],
  ["a number that JSON lacks", Schema.Struct({ a: Schema.NullOr(Schema.Number) }), { a: -Infinity }],
  ["a hash map", Schema.HashMap(Schema.String, Schema.Date), HashMap.make(["a", at])],
  ["a duration", Schema.Duration, Duration.seconds(3)],
  ["a moment", Schema.DateTimeUtc, DateTime.fromDateUnsafe(at)],
  ["a decimal", Schema.BigDecimal, BigDecimal.fromStringUnsafe("1.5")],
  ["a URL", Schema.URL, new URL("https://example.org/a")],
  ["a result", Schema.Result(Schema.Date, Schema.String), Result.succeed(at)],
  ["an exit", Schema.Exit(Schema.Date, Schema.String, Schema.Defect()), Exit.fail("no")],
  ["a secret", Schema.Redacted(Schema.String), Redacted.make("a")],
  ["a symbol", Schema.Symbol, Symbol.for("a")],
  ["void", Schema.Void, undefined],
  ["a required field that is undefined", Schema.Struct({ a: Schema.UndefinedOr(Schema.String) }), { a: undefined }],
  ["a tuple", Schema.Tuple([Schema.Undefined, Schema.Date]), [undefined, at]],
  ["a record", Schema.Record(Schema.String, Schema.BigInt), { a: 1n }],
  ["a recursive schema", Tree, { at, children: [{ at, children: [] }] }],
  ["a member of a union", Event, { _tag: "Shipped", at }],
  ["a date that could be a string", Schema.Union([Schema.Date, Schema.String]), at],
  ["a bigint that could be a string", Schema.Union([Schema.String, Schema.BigInt]), 1n]
]

/** Schemas whose types JSON has. */
const plain: ReadonlyArray<Row> = [
  ["a class", Note, new Note({ text: undefined })],
  ["a recursive schema", List, { next: { next: undefined } }],
  ["a record", Schema.Record(Schema.String, Schema.NullOr(Schema.Number)), { a: null }],
  ["an unknown value", Schema.Unknown, { at, none: undefined }],
  ["any JSON", Schema.Json, { a: [1] }],
  ["a defect", Schema.Defect(), "a"],
  ["a declared type", Schema.declare(Array.isArray), [1]],
  ["a date with an encoding", Schema.Tuple([Schema.DateFromString]), [at]]
]

/** Messages that JSON keeps, although their schemas have other types, too. */
const kept: ReadonlyArray<Row> = [
  ["a member of a union", Event, { _tag: "Noted", text: undefined, extra: { none: undefined } }],
  ["an absent date", Schema.Struct({ at: Schema.optional(Schema.Date) }), { at: undefined }],
  ["a string that could be a bigint", Schema.Union([Schema.String, Schema.BigInt]), "1"]
]

describe("a typed channel", () => {
  it.effect.each(converted)("delivers %s", ([, schema, message]) =>
    Effect.gen(function* () {
      const received = yield* read(schema, yield* textOf(schema, message))
      assert.isTrue(Schema.is(schema)(received))
      assert.isTrue(Equal.equals(received, message) || Schema.toEquivalence(schema)(received, message))
    })
  )

  it.effect.each([...plain, ...kept])("writes and reads %s as the previous release does", ([, schema, message]) =>
    Effect.gen(function* () {
      const text = olderTextOf(schema, message)
      assert.strictEqual(yield* textOf(schema, message), text)
      assert.deepStrictEqual(yield* read(schema, text), Schema.decodeUnknownSync(schema)(JSON.parse(text)))
    })
  )

  it.each(plain)("needs no conversion for %s", (_, schema) => assert.isUndefined(jsonConversion(schema)))

  it.effect("reads an unmarked date, and writes one that a reader without a schema parses", () =>
    Effect.gen(function* () {
      const message = { _tag: "Shipped", at }
      const older = olderTextOf(Event, message)
      assert.deepStrictEqual(yield* read(Event, older), message)
      assert.strictEqual(yield* textOf(Event, message), ` ${older}`)
    })
  )

  it.effect("refuses to send a message that does not match, or that JSON cannot represent", () =>
    Effect.gen(function* () {
      for (const message of [
        { _tag: "Shipped", at: 1 },
        { _tag: "Noted", extra: 1n }
      ]) {
        assert.instanceOf(yield* Effect.flip(textOf(Event, message)), EncodeFailed)
      }
    })
  )

  it.effect("does not decode invalid bytes", () =>
    Effect.gen(function* () {
      for (const text of ["", " ", "{", ' "no date"', '"no date"', "null"]) {
        assert.isTrue(Exit.isFailure(yield* Effect.exit(read(Schema.Date, text))), text)
      }
    })
  )
})
