import type * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"
import type * as SchemaAST from "effect/SchemaAST"
import { guardedForJson } from "./openTypes.ts"
import { withoutAmbiguousNulls } from "./undefinedFields.ts"

/**
 * Converts the values of an Effect schema for channels, topics, presences and procedures, so that they all carry the same values.
 * Both functions throw if the schema has no JSON form.
 */
export interface JsonCodec<A> {
  /** The parts of the result that belong to a type such as `Schema.Unknown` are still the app's own, so write it with `jsonWithin`. */
  readonly encode: (value: unknown) => Effect.Effect<unknown, Schema.SchemaError>
  readonly decode: (parsed: unknown) => Effect.Effect<A, Schema.SchemaError>
}

/** Returns the codec of one side of a schema, which is compiled when it is first used. */
const codecOf = <A>(
  schema: Schema.Codec<unknown, unknown>,
  sideOf: (schema: Schema.Codec<unknown, unknown>) => Schema.Codec<unknown, unknown>,
  options?: SchemaAST.ParseOptions
): JsonCodec<A> => {
  const json = (whole: Schema.Codec<unknown, unknown>) =>
    Schema.toCodecJson(guardedForJson(sideOf(whole))) as Schema.Codec<A, unknown>
  let encode: JsonCodec<A>["encode"] | undefined
  let decode: JsonCodec<A>["decode"] | undefined
  return {
    encode: (value) => (encode ??= Schema.encodeUnknownEffect(json(withoutAmbiguousNulls(schema)), options))(value),
    decode: (parsed) => (decode ??= Schema.decodeUnknownEffect(json(schema), options))(parsed)
  }
}

/** Returns the codec for the values of a schema. */
export const jsonCodec = <A, I>(schema: Schema.Codec<A, I>, options?: SchemaAST.ParseOptions): JsonCodec<A> =>
  codecOf(schema, (whole) => whole, options)

/** Returns the codec for values that the schema has already encoded. */
export const encodedJsonCodec = (schema: Schema.Codec<unknown, unknown>): JsonCodec<unknown> =>
  codecOf(schema, Schema.toEncoded)
