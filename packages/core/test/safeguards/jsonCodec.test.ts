import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import { codecOf, writeWithin } from "../../src/calls/internal/procedureCodecs.ts"
import { writeError } from "../../src/calls/internal/procedureFailures.ts"
import { messageCodec } from "../../src/cluster/internal/channel/messageCodec.ts"
import { jsonValues, Mismatch } from "../../src/safeguards/internal/jsonValues.ts"

type AnySchema = Schema.Codec<unknown, unknown>

const ways: Record<string, (schema: AnySchema, value: unknown) => Effect.Effect<unknown, unknown>> = {
  "a channel": Effect.fnUntraced(function* (schema: AnySchema, value: unknown) {
    const { decode, encode, json } = messageCodec(schema)
    const bytes = json(encode === undefined ? value : yield* encode(value))
    return yield* bytes instanceof Uint8Array ? decode(bytes) : Effect.fail(bytes)
  }),
  "a topic or a presence": (schema, value) => {
    const { parse, stringify } = jsonValues(schema)
    const text = stringify(value, Infinity)
    return text instanceof Mismatch ? Effect.fail(text) : Effect.succeed(parse(text as string))
  },
  "a procedure": (schema, value) => {
    const { decode, encode } = codecOf(schema)
    const text = Effect.flatMap(encode(value), (json) => Effect.try(() => writeWithin(json, Infinity)))
    return Effect.flatMap(text, (json) => decode(JSON.parse(json)))
  }
}

class Money {
  readonly cents = 250
}

const at = new Date(0)
const circle: Record<string, unknown> = {}
circle["self"] = circle

describe.each(Object.entries(ways))("an open field of %s", (_, carry) => {
  const openTypes = [Schema.Unknown, Schema.Any, Schema.ObjectKeyword, Schema.Record(Schema.String, Schema.Unknown)]
  const events = openTypes.flatMap((details): Array<readonly [AnySchema, object]> => [
    [Schema.Struct({ details }), {}],
    [Schema.Struct({ details, at: Schema.Date, count: Schema.BigInt }), { at, count: 7n }]
  ])

  it.effect.each([{ at }, { id: 1, note: undefined }, { price: new Money() }])("carries %o as JSON does", (details) =>
    Effect.gen(function* () {
      for (const [schema, rest] of events) {
        const arrived = yield* carry(schema, { ...rest, details })
        assert.deepStrictEqual(arrived, { ...rest, details: JSON.parse(JSON.stringify(details)) })
      }
    })
  )

  it.effect.each([{ map: new Map() }, { number: Number.NaN }, { big: 7n }, circle])("rejects %o", (details) =>
    Effect.gen(function* () {
      for (const [schema, rest] of events) assert.isDefined(yield* Effect.flip(carry(schema, { ...rest, details })))
    })
  )
})

describe("the JSON codec", () => {
  it.effect("rejects undefined in a required open field before it is sent, because the reader would miss it", () =>
    Effect.gen(function* () {
      const [schema, value] = [Schema.Struct({ details: Schema.Unknown }), { details: undefined }]
      assert.instanceOf(jsonValues(schema).stringify(value, Infinity), Mismatch)
      const refusal = yield* Effect.flip(messageCodec(schema).encode?.(value) ?? Effect.void)
      assert.include(refusal.message, "JSON would leave out this required field")
    })
  )

  it("still answers a call whose error has an open field that JSON can't carry", () => {
    const json = writeError({ message: "no stock", fields: { details: { count: 7n } } }, 1_000)
    assert.match(JSON.parse(json).message, /can't be sent: .*BigInt.*no stock/)
  })
})
