import { Effect, Option, Schema } from "effect"
import { describe, expect, it } from "vitest"
import { codecOf, write } from "../../../src/calls/internal/procedureCodecs.ts"
import { messageCodec } from "../../../src/cluster/internal/channel/messageCodec.ts"
import { jsonValues } from "../../../src/safeguards/internal/jsonValues.ts"

const { NullishOr, NullOr, optional, optionalKey, String: Text, Struct } = Schema

/** Each carrier returns the text that it sends, and the value that arrives. */
const carriers = {
  "a topic or a presence": (schema, value) => {
    const { parse, stringify } = jsonValues(schema)
    const text = stringify(value, Infinity) as string
    return [text, parse(text)]
  },
  "a procedure": (schema, value) => {
    const { decode, encode } = codecOf(schema)
    const text = write(Effect.runSync(encode(value)))
    return [text, Effect.runSync(decode(JSON.parse(text)))]
  },
  "a channel": (schema, value) => {
    const { decode, encode = Effect.succeed, json } = messageCodec(schema)
    const bytes = json(Effect.runSync(encode(value))) as Buffer
    return [bytes.toString(), Effect.runSync(decode(bytes))]
  }
}

/** A channel only uses Effect's JSON codec for a value that plain JSON would change. */
const companions = [
  [Schema.Date, new Date(7)],
  [Schema.Number, NaN]
] as const

/** Puts a struct somewhere in a schema. Returns that schema, and functions that put a value there and take it out again. */
const places = {
  "the root": (inner) => [inner, (value) => value, (outer) => outer],
  "an array": (inner) => [Schema.Array(inner), (value) => [value], (outer) => outer[0]],
  "a record": (inner) => [Schema.Record(Text, inner), (a) => ({ a }), (outer) => outer.a],
  "a union": (inner) => [Schema.Union([Text, inner]), (value) => value, (outer) => outer],
  "an Option": (inner) => [Schema.Option(inner), Option.some, Option.getOrThrow],
  "a Map": (inner) => [Schema.ReadonlyMap(Text, inner), (value) => new Map([["a", value]]), (outer) => outer.get("a")],
  "a class": (inner) => {
    class Change extends Schema.Class<Change>("Change")(inner.fields) {}
    return [Change, (value) => new Change(value), (outer) => outer]
  },
  "a recursive type": (inner) => {
    const Tree = Struct({ leaf: optionalKey(inner), next: optionalKey(Schema.suspend(() => Tree)) })
    return [Tree, (leaf) => ({ next: { next: { leaf } } }), (outer) => outer.next.next.leaf]
  }
}

const ambiguous = [
  [optional(NullOr(Text)), null],
  [optionalKey(NullishOr(Schema.Date)), null],
  [optional(Schema.suspend(() => NullOr(Text))), null],
  [optionalKey(Schema.suspend(() => NullishOr(Text))), null],
  [optional(Schema.Json), null],
  [optional(Schema.OptionFromNullOr(Text)), Option.none()]
] as const

describe.each(Object.entries(carriers))("an undefined field on %s", (_, carry) => {
  it.each(Object.entries(places))("stays distinct from null in %s", (_place, place) => {
    for (const [nick, cleared] of ambiguous) {
      for (const [type, other] of companions) {
        const [schema, put, take] = place(Struct({ other: type, nick }))
        const [text, arrived] = carry(schema, put({ other, nick: undefined }))
        expect(text).not.toContain("nick")
        expect({ ...take(arrived) }).toStrictEqual({ other })
        expect(take(carry(schema, put({ other, nick: cleared }))[1]).nick).toStrictEqual(cleared)
      }
    }
  })

  it.each([
    ["is required", NullishOr(Text)],
    ["can't be null", optional(Text)],
    ["reads null as undefined", optionalKey(Schema.Union([Schema.Undefined, Schema.Null]))],
    ["has a default", optional(NullOr(Text)).pipe(Schema.withDecodingDefaultKey(Effect.succeed("Ada")))],
    ["is required and has a default", NullishOr(Text).pipe(Schema.withDecodingDefaultKey(Effect.succeed("Ada")))]
  ])("is written as Effect does if it %s", (_kind, nick) => {
    const [schema, value] = [Struct({ at: Schema.Date, nick }), { at: new Date(7), nick: undefined }]
    expect(carry(schema, value)[0].trim()).toBe(JSON.stringify(Schema.encodeSync(Schema.toCodecJson(schema))(value)))
  })
})

it("a wrong value of such a field is still rejected with Effect's message", () => {
  const schema = Struct({ nick: optional(NullOr(Text)) })
  const { detail } = jsonValues(schema).stringify({ nick: 7 } as never, Infinity) as { detail: string }
  expect(() => Schema.encodeUnknownSync(Schema.toCodecJson(schema))({ nick: 7 })).toThrow(detail)
})
