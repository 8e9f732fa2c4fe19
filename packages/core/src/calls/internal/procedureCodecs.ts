/** Converts the values of Effect schemas from and to the JSON of procedures. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import type * as Schema from "effect/Schema"
import type * as SchemaAST from "effect/SchemaAST"
import { errorMessage } from "../../safeguards/internal/errorText.ts"
import { Oversize } from "../../safeguards/internal/foreign.ts"
import { jsonCodec } from "../../safeguards/internal/jsonCodec.ts"
import { jsonWithin } from "../../safeguards/internal/jsonLoss.ts"
import { tooDeep } from "../../safeguards/internal/nesting.ts"
import { maxReason } from "./procedureErrors.ts"

/**
 * Converts values to and from JSON. Neither function throws: if the schema throws, or JSON can't
 * represent it, the effect dies.
 */
export interface Codec {
  readonly encode: (value: unknown) => Effect.Effect<unknown, Schema.SchemaError>
  readonly decode: (json: unknown) => Effect.Effect<unknown, Schema.SchemaError>
}

export const codecOf = (schema: Schema.Top, options?: SchemaAST.ParseOptions): Codec => {
  const { decode, encode } = jsonCodec(schema as Schema.Codec<unknown, unknown>, options)
  // An empty payload stands for `undefined`, whose JSON form in Effect is `null`.
  return {
    encode: (value) =>
      Effect.map(
        Effect.suspend(() => encode(value)),
        (encoded) => (value === undefined && encoded === null ? undefined : encoded)
      ),
    decode: (given) => Effect.suspend(() => decode(given ?? null))
  }
}

/** Converts an encoded value to JSON text. `undefined` becomes the empty string. */
export const write = (json: unknown): string => JSON.stringify(json) ?? ""

/** Writes a result or an item. Throws if it is certain to exceed the limit. */
export const writeWithin = (json: unknown, limit: number): string => {
  const text = jsonWithin(json, limit)
  if (text instanceof Oversize) throw new Error(text.detail)
  return text ?? ""
}

/** Says why a value couldn't be encoded or decoded. */
export const reasonOf = (cause: Cause.Cause<unknown>): string => {
  const error = Cause.squash(cause)
  return tooDeep(error) ?? errorMessage(error).slice(0, maxReason)
}
