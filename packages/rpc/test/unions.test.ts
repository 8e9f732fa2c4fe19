import { assert, describe, it } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import { deepStrictEqual } from "node:assert"
import { codecFor } from "../src/internal/codecs.ts"
import { binary } from "../src/internal/serialization.ts"
import { withOrderedUnions } from "../src/internal/unions.ts"

type Any = Schema.Codec<unknown, unknown>

const carry = (writer: Any, reader: Any, value: unknown): unknown =>
  Schema.decodeSync(codecFor(reader))(Schema.encodeSync(codecFor(writer))(value))

const Fields = Schema.Record(Schema.String, Schema.Unknown)
const Note = Schema.Struct({ note: Schema.optionalKey(Schema.String) })
class User extends Schema.TaggedClass<User>()("User", { name: Schema.String }) {}

describe("a union that starts with a record or a struct without tags", () => {
  it.for<readonly [string, Any, unknown]>([
    ["Some", Schema.Option(Schema.BigInt), Option.some(250n)],
    ["None", Schema.Option(Schema.String), Option.none()],
    ["a result", Schema.Result(Schema.String, Schema.String), Result.fail("no")],
    ["an exit", Schema.Exit(Schema.String, Schema.Never, Schema.Never), Exit.succeed("yes")],
    ["a map", Schema.ReadonlyMap(Schema.String, Schema.Number), new Map([["a", 1]])],
    ["a set", Schema.ReadonlySet(Schema.String), new Set(["a"])],
    ["a duration", Schema.Duration, Duration.infinity],
    ["bytes", Schema.Uint8Array, Uint8Array.of(0, 255)],
    ["a date", Schema.Date, new Date(7)],
    ["a class", User, new User({ name: "a" })],
    ["a tagged struct", Schema.TaggedStruct("Paid", { cents: Schema.BigInt }), { _tag: "Paid", cents: 1n }]
  ])("keeps %s, with and without an added field that has a check", ([, member, value]) => {
    const Tree: Any = Schema.Union([Schema.suspend(() => Branch), Schema.String, member])
    const Branch = Schema.Record(Schema.String, Tree)
    const unions = [Fields, Note, Schema.NullOr(Fields)].map((loose) => Schema.Union([loose, member]))
    for (const union of [...unions, Tree]) {
      const items = Schema.Array(union)
      const versions = [Schema.Struct({ items }), Schema.Struct({ items, count: Schema.optional(Schema.Int) })]
      const sent = { items: [value, { note: "plain" }] }
      for (const writer of versions) for (const reader of versions) deepStrictEqual(carry(writer, reader, sent), sent)
    }
  })

  it("keeps its values inside a class", () => {
    class File extends Schema.Class<File>("File")({ body: Schema.Union([Fields, Schema.Option(Schema.BigInt)]) }) {}
    const file = Object.assign(new File({ body: {} }), { body: Option.some(1n) })
    deepStrictEqual(carry(File, File, file), file)
  })

  it("keeps its frames, and the member that it prefers for plain objects", () => {
    const union = Schema.Union([Note, Schema.fromJsonString(Note), Schema.Json, Schema.Date])
    const [ordered, declared] = [withOrderedUnions(union), union].map((schema) =>
      Schema.encodeSync(binary(schema))({ note: "a" })
    )
    deepStrictEqual(ordered, declared)
  })
})

it("leaves a schema alone if its records come last", () => {
  const schema = Schema.Struct({ body: Schema.Union([User, Schema.Date, Fields, Schema.Null]) })
  assert.strictEqual<unknown>(withOrderedUnions(schema), schema)
})
