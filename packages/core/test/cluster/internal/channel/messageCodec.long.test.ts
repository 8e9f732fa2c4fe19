import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Schema from "effect/Schema"
import { assert, describe, it } from "vitest"
import { EncodeFailed } from "../../../../src/cluster/ChannelError.ts"
import { messageCodec } from "../../../../src/cluster/internal/channel/messageCodec.ts"
import { noLayout } from "../../../../src/protocol/channel/layouts.ts"
import { property, type Random } from "../../../protocol/random.ts"

type AnySchema = Schema.Codec<unknown, unknown>

const isSync = <A, E>(effect: Effect.Effect<A, E>): Exit.Exit<A, E> =>
  Exit.isExit(effect) ? (effect as Exit.Exit<A, E>) : Effect.runSyncExit(effect)

/** The value of a message after encoding and decoding by the schema and JSON, or the failure. */
const byJson = (schema: AnySchema, message: unknown): Exit.Exit<unknown, unknown> =>
  isSync(
    Effect.flatMap(Schema.encodeEffect(schema)(message), (encoded) =>
      Schema.decodeUnknownEffect(schema)(JSON.parse(JSON.stringify(encoded)))
    )
  )

/** The formats of a message, as a sender encodes them. */
const formsOf = (schema: AnySchema, message: unknown) => {
  const codec = messageCodec(schema)
  const value = codec.encode === undefined ? Exit.succeed(message) : isSync(codec.encode(message))
  if (Exit.isFailure(value)) return { codec, compact: undefined, json: Cause.squash(value.cause) }
  return { codec, compact: codec.compact(value.value), json: codec.json(value.value) }
}

const words = ["", "a", "A", "1", "null", "ä€😀", "\ud800", "__proto__", "x".repeat(70), "\u0000\ufeff"]
const names = ["id", "text", "_tag", "a b", "10", "ä"]

const anyValue = (random: Random): unknown =>
  random.pick<() => unknown>([
    () => random.pick(words),
    () => random.pick([0, 1, -1, 0.1, 2 ** 31, -(2 ** 30), 1e300, Number.MIN_VALUE]),
    () => random.bool(),
    () => null,
    () => undefined,
    () => [random.pick(words)],
    () => ({ [random.pick(names)]: random.pick(words) })
  ])()

/** A schema, and a generator of messages that mostly match it. */
interface Kind {
  readonly schema: AnySchema
  readonly make: (random: Random) => unknown
}

const leaves: ReadonlyArray<Kind> = [
  { schema: Schema.String, make: (random) => random.pick(words) },
  { schema: Schema.NonEmptyString, make: (random) => random.pick(words) },
  { schema: Schema.Number, make: (random) => random.pick([0, 5, -70_000, 0.25, 2 ** 53]) },
  { schema: Schema.Int, make: (random) => random.pick([0, 5, -70_000, 0.25]) },
  { schema: Schema.FiniteFromString, make: (random) => random.int(500) },
  { schema: Schema.Boolean, make: (random) => random.bool() },
  { schema: Schema.Null, make: () => null },
  { schema: Schema.Literals(["a", "A", 1]), make: (random) => random.pick(["a", "A", 1]) }
]

const anyKind = (random: Random, depth: number): Kind => {
  if (depth === 0 || random.int(3) === 0) return random.pick(leaves)
  const inner = () => anyKind(random, depth - 1)
  return random.pick([() => arrayKind(inner()), () => structKind(random, inner), () => unionKind(random, inner)])()
}

const arrayKind = ({ make, schema }: Kind): Kind => ({
  schema: Schema.Array(schema),
  make: (random) => random.list(4, () => make(random))
})

const structKind = (random: Random, inner: () => Kind): Kind => {
  const fields = new Map<string, Kind & { readonly isOptional: boolean }>()
  const shape: Record<string, AnySchema> = {}
  for (const name of random.list(4, () => random.pick(names))) {
    const kind = inner()
    const how = random.int(2)
    shape[name] = [kind.schema, Schema.optionalKey(kind.schema), Schema.optional(kind.schema)][how] as AnySchema
    fields.set(name, { ...kind, isOptional: how > 0 })
  }
  return {
    schema: Schema.Struct(shape) as unknown as AnySchema,
    make: (random) => {
      const message: Record<string, unknown> = {}
      for (const [name, { isOptional, make }] of fields) if (!isOptional || random.bool()) message[name] = make(random)
      if (random.int(5) === 0) message[random.pick(names)] = anyValue(random)
      return message
    }
  }
}

const unionKind = (random: Random, inner: () => Kind): Kind => {
  const kinds = [inner(), inner(), ...random.list(1, inner)]
  return {
    schema: Schema.Union(kinds.map(({ schema }) => schema)),
    make: (random) => random.pick(kinds).make(random)
  }
}

describe("the codec of typed messages", () => {
  it("accepts and decodes the same messages in both formats as the schema does with JSON", () => {
    const seen = { compact: 0, refused: 0, json: 0 }
    property(700, (random) => {
      const { make, schema } = anyKind(random, 3)
      for (let count = 0; count < 5; count++) {
        const message = random.int(9) === 0 ? anyValue(random) : make(random)
        const { codec, compact, json } = formsOf(schema, message)
        const encoded = isSync(Schema.encodeEffect(schema)(message))
        if (Exit.isFailure(encoded)) {
          seen.refused++
          assert.isUndefined(compact)
          assert.instanceOf(json, EncodeFailed)
          assert.include((json as EncodeFailed).detail, (Cause.squash(encoded.cause) as Error).message)
          continue
        }
        const expected = byJson(schema, message)
        for (const form of [json, compact]) {
          if (form === undefined) continue
          seen[form === compact ? "compact" : "json"]++
          const decoded = isSync(codec.decode(form as Uint8Array))
          assert.strictEqual(Exit.isSuccess(decoded), Exit.isSuccess(expected))
          if (Exit.isSuccess(decoded) && Exit.isSuccess(expected)) assert.deepStrictEqual(decoded.value, expected.value)
        }
      }
    })
    if (process.env["GC_SEED"] === undefined) for (const count of Object.values(seen)) assert.isAbove(count, 300)
  })

  const jsonAlone: Record<string, AnySchema> = {
    "a record": Schema.Record(Schema.String, Schema.Number) as unknown as AnySchema,
    anything: Schema.Unknown as unknown as AnySchema,
    "a recursive schema": Schema.suspend((): AnySchema => Schema.String),
    "structs that only their fields tell apart": Schema.Union([
      Schema.Struct({ a: Schema.optionalKey(Schema.String) }),
      Schema.Struct({ b: Schema.Number })
    ]),
    "a field that every object has": Schema.Struct({ constructor: Schema.String }) as unknown as AnySchema,
    "a field __proto__": Schema.Struct(Object.fromEntries([["__proto__", Schema.String]])) as unknown as AnySchema
  }
  for (const [what, schema] of Object.entries(jsonAlone)) {
    it(`has no compact format for ${what}`, () => assert.strictEqual(messageCodec(schema).layout, noLayout))
  }

  it("keeps NaN, -0 and infinite numbers only in the compact format", () => {
    const { codec, compact } = formsOf(Schema.Array(Schema.Number), [Number.NaN, -0, Infinity])
    assert.deepStrictEqual(isSync(codec.decode(compact ?? assert.fail())), Exit.succeed([Number.NaN, -0, Infinity]))
  })

  it("rejects a compact message that has the right shape but breaks a rule of the schema", () => {
    const schema = Schema.Struct({ port: Schema.Int })
    const { compact } = formsOf(Schema.Struct({ port: Schema.Number }), { port: 0.5 })
    assert.isTrue(Exit.isFailure(isSync(messageCodec(schema).decode(compact ?? assert.fail()))))
  })
})
