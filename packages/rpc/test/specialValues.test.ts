/** Shapes mirror the types that `SchemaBinary` encodes by itself. If a new version of Effect changes those, these tests fail. */
import * as BigDecimal from "effect/BigDecimal"
import * as Cause from "effect/Cause"
import * as Chunk from "effect/Chunk"
import * as Envelope from "effect/cluster/Envelope"
import * as DateTime from "effect/DateTime"
import * as Duration from "effect/Duration"
import * as SchemaBinary from "effect/encoding/SchemaBinary"
import * as Exit from "effect/Exit"
import * as HashMap from "effect/HashMap"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import { inspect } from "node:util"
import { assert, describe, it } from "vitest"
import { codecFor } from "../src/internal/codecs.ts"
import { binary } from "../src/internal/serialization.ts"
import type { Plain } from "../src/internal/shapes/describe.ts"
import { bare } from "../src/internal/shapes/values.ts"

class Folder extends Schema.Class<Folder>("Folder")({
  name: Schema.String,
  inner: Schema.Array(Schema.suspend((): Plain => Folder))
}) {}
const Graph: Plain = Schema.Struct({
  next: Schema.ReadonlyMap(
    Schema.String,
    Schema.suspend(() => Graph)
  )
})
const Refused = Schema.TaggedStruct("Refused", { cause: Schema.Defect() })
const prefixed = (prefix: string, value: Plain) => Schema.Record(Schema.TemplateLiteral([prefix, Schema.String]), value)
const matching = (pattern: RegExp, value: Plain) => Schema.Record(Schema.String.check(Schema.isPattern(pattern)), value)
const checked = (prefix: string) =>
  Schema.Record(Schema.String.check(Schema.makeFilter((key) => key.startsWith(prefix))), Schema.Int)
const symbol = Symbol.for("a")

const rows: Readonly<Record<string, readonly [Plain, unknown]>> = {
  "a date beside strings": [Schema.Union([Schema.String, Schema.Date]), new Date(5)],
  "a string beside bigints": [Schema.Union([Schema.String, Schema.BigInt]), "12"],
  "bytes beside strings": [Schema.Union([Schema.String, Schema.Uint8Array]), Uint8Array.of(1)],
  "NaN beside strings": [Schema.Union([Schema.String, Schema.Number]), NaN],
  "undefined beside null": [Schema.optional(Schema.NullOr(Schema.String)), undefined],
  "minus zero": [Schema.Number, -0],
  "an unknown value": [Schema.Unknown, { at: new Date(5), a: undefined }],
  "mutable JSON": [Schema.MutableJson, { a: [1] }],
  void: [Schema.Void, undefined],
  "a list of nothing": [Schema.Array(Schema.Never), []],
  "an empty struct": [Schema.Struct({}), {}],
  "an enum": [Schema.Enum({ a: 1, b: "x" }), "x"],
  "a template": [Schema.TemplateLiteral(["a", Schema.Int]), "a1"],
  "a symbol": [Schema.Symbol, symbol],
  "a symbol as a tag": [Schema.Union([Schema.Struct({ t: Schema.UniqueSymbol(symbol) }), Schema.Null]), { t: symbol }],
  "a bigint literal": [Schema.Literals([1n, 2n]), 2n],
  "a field with an ID": [Schema.String.pipe(SchemaBinary.fieldId(1)), "a"],
  "numbers of fixed width": [
    Schema.Tuple([SchemaBinary.int32, SchemaBinary.uint32, SchemaBinary.int64, SchemaBinary.uint64]),
    [-5, 2 ** 31, -5n, 2n ** 63n]
  ],
  "a group of checks": [Schema.Array(Schema.Number.check(Schema.isInt32())), [-5, 7]],
  "numbers as keys": [Schema.Record(Schema.Number, Schema.String), { 1: "a" }],
  "a numeric field": [Schema.Struct({ 1: Schema.String, b: Schema.Int }), { 1: "a", b: 2 }],
  "a struct with a rest": [
    Schema.StructWithRest(Schema.Struct({ id: Schema.Int }), [prefixed("x-", Schema.String)]),
    { id: 1, "x-a": "b" }
  ],
  "a date with a rest": [
    Schema.StructWithRest(Schema.Struct({ at: Schema.Date }), [Schema.Record(Schema.String, Schema.Unknown)]),
    { at: new Date(5), b: 1 }
  ],
  "several index signatures": [
    Schema.StructWithRest(Schema.Struct({}), [
      prefixed("x-", Schema.Date),
      matching(/^y/, Schema.Int),
      prefixed("z-", Schema.String)
    ]),
    { "x-a": new Date(5), y: 1, "z-a": "b" }
  ],
  "a tuple with a rest": [
    Schema.TupleWithRest(Schema.Tuple([Schema.Int]), [Schema.String, Schema.Boolean]),
    [1, "a", true]
  ],
  "tagged tuples": [
    Schema.Union([Schema.Tuple([Schema.Literal("a"), Schema.Int]), Schema.Tuple([Schema.Literal("b")])]),
    ["a", 1]
  ],
  "an enum beside a tag": [
    Schema.Union([Schema.TaggedStruct("a", { e: Schema.Enum({ a: 1 }) }), Schema.TaggedStruct("b", {})]),
    { _tag: "a", e: 1 }
  ],
  "the key NaN": [Schema.Record(Schema.Number, Schema.String), { NaN: "a", 2.5: "b" }],
  "keys with a custom check": [checked("a"), { a: 1 }],
  "keys with another custom check, but the same shape": [checked("b"), { b: 1 }],
  "a tagged struct that only a check keeps apart from an untagged one": [
    Schema.Union([
      Schema.Struct({ a: Schema.Int.check(Schema.isGreaterThan(5)) }),
      Schema.TaggedStruct("B", { a: Schema.Int }),
      Schema.Json
    ]),
    { _tag: "B", a: 1 }
  ],
  "a duration": [Schema.Duration, Duration.nanos(5n)],
  "a decimal": [Schema.BigDecimal, BigDecimal.make(150n, 2)],
  "a decimal zero": [Schema.BigDecimal, BigDecimal.make(0n, 0)],
  "an instant": [Schema.DateTimeUtc, DateTime.makeUnsafe(5)],
  "a zoned time": [Schema.DateTimeZoned, DateTime.makeZonedUnsafe(5, { timeZone: 0 })],
  "an option": [Schema.Option(Schema.Int), Option.some(1)],
  "a result": [Schema.Result(Schema.Int, Schema.String), Result.fail("a")],
  "a cause": [Schema.Cause(Schema.String, Schema.Defect()), Cause.interrupt(3)],
  "a reason": [Schema.CauseReason(Schema.String, Schema.Defect()), Cause.makeFailReason("a")],
  "an exit": [Schema.Exit(Schema.Int, Refused, Schema.Defect()), Exit.fail({ _tag: "Refused", cause: "a" })],
  "a chunk": [Schema.Chunk(Schema.Date), Chunk.of(new Date(5))],
  "a hash map": [Schema.HashMap(Schema.Int, Schema.BigInt), HashMap.make([1, 2n])],
  "a set": [Schema.ReadonlySet(Schema.Int), new Set([1])],
  "a redacted value": [Schema.Redacted(Schema.String), Redacted.make("a")],
  "a regular expression": [Schema.RegExp, /a/g],
  "a JSON string": [Schema.fromJsonString(Schema.Struct({ a: Schema.Int })), { a: 1 }],
  "a recursive class": [Folder, new Folder({ name: "a", inner: [new Folder({ name: "b", inner: [] })] })],
  "a recursive map": [Graph, { next: new Map([["a", { next: new Map() }]]) }]
}

const carry = (codecOf: (schema: Plain) => Plain, writer: Plain, reader: Plain, value: unknown): unknown =>
  Schema.decodeSync(codecOf(reader))(Schema.encodeSync(codecOf(writer))(value))

const show = (value: unknown): string => inspect(value, { depth: 9, sorted: true })

describe("a value with a shape", () => {
  it("arrives as it does with SchemaBinary alone, also after a field is added", () => {
    for (const [name, [v, value]] of Object.entries(rows)) {
      const [before, after] = [Schema.Struct({ v }), Schema.Struct({ v, z: Schema.optionalKey(Schema.Int) })]
      const expected = show(carry(binary, before, before, { v: value }))
      for (const [writer, reader] of [
        [before, before],
        [before, after],
        [after, before]
      ] as const) {
        assert.strictEqual(show(carry(codecFor, writer, reader, { v: value })), expected, name)
      }
    }
  })

  it("keeps a renamed field that has an ID", () => {
    const [before, after] = [
      { a: Schema.String.pipe(SchemaBinary.fieldId(1)) },
      { b: Schema.String.pipe(SchemaBinary.fieldId(1)) }
    ]
    assert.deepStrictEqual(carry(codecFor, Schema.Struct(before), Schema.Struct(after), { a: "tea" }), { b: "tea" })
  })

  it("can lose its stamps, including those of an entity's message inside it", () => {
    const Outer = Schema.Struct({ payload: Envelope.OpaqueHole })
    const encode = (codecOf: (schema: Plain) => Plain) =>
      Schema.encodeSync(codecOf(Outer))({ payload: Schema.encodeSync(codecOf(Schema.String))("tea") }) as Uint8Array
    assert.deepStrictEqual([...bare(encode(codecFor))], [...encode(binary)])
  })
})
