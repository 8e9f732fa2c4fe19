/** Converts the values of an RPC from and to the JSON of procedures. */
import { maxReason } from "@gc/core/unstable/Calls"
import { errorMessage, jsonCodecOf, jsonWithin, Oversize, tooDeep } from "@gc/core/unstable/Safeguards"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import * as Schema from "effect/Schema"
import type * as SchemaAST from "effect/SchemaAST"
import { propsOf } from "../fields.ts"

/**
 * Converts values to and from JSON. Neither function throws: if the schema throws, or JSON can't
 * represent it, the effect dies.
 */
export interface Codec {
  readonly encode: (value: unknown) => Effect.Effect<unknown, Schema.SchemaError>
  readonly decode: (json: unknown) => Effect.Effect<unknown, Schema.SchemaError>
}

export interface Codecs {
  readonly isStream: boolean
  readonly input: Codec
  /** The result, or one item of a stream. */
  readonly output: Codec
  /** The errors of the RPC, of its stream and of its middleware. */
  readonly error: Codec
  /** The RPC's own schema for defects, if it has one. */
  readonly defect: Codec | undefined
}

const codecOf = (schema: Schema.Top, options?: SchemaAST.ParseOptions): Codec => {
  const json = () => jsonCodecOf(schema as Schema.Codec<unknown, unknown>)
  let encode: Codec["encode"] | undefined
  let decode: Codec["decode"] | undefined
  // An empty payload stands for `undefined`, whose JSON form in Effect is `null`.
  return {
    encode: (value) =>
      Effect.map(
        Effect.suspend(() => (encode ??= Schema.encodeUnknownEffect(json(), options))(value)),
        (encoded) => (value === undefined && encoded === null ? undefined : encoded)
      ),
    decode: (given) => Effect.suspend(() => (decode ??= Schema.decodeUnknownEffect(json(), options))(given ?? null))
  }
}

const byRpc = new WeakMap<Rpc.Any, Codecs>()

export const codecsOf = (rpc: Rpc.Any): Codecs => {
  const known = byRpc.get(rpc)
  if (known !== undefined) return known
  const { annotations, defectSchema, errorSchema, middlewares, payloadSchema, successSchema } = propsOf(rpc)
  const options = Context.get(annotations, Rpc.ParseOptions)
  const stream = RpcSchema.isStreamSchema(successSchema) ? successSchema : undefined
  const errors = [errorSchema, ...(stream ? [stream.error] : []), ...Array.from(middlewares, ({ error }) => error)]
  const codecs: Codecs = {
    isStream: stream !== undefined,
    input: codecOf(payloadSchema, options),
    output: codecOf(stream?.success ?? successSchema, options),
    // Errors are decoded without the RPC's parse options, which might reject the extra properties
    // that JavaScript errors always have.
    error: codecOf(Schema.Union(errors)),
    defect: defectSchema === Schema.Defect() ? undefined : codecOf(defectSchema, options)
  }
  byRpc.set(rpc, codecs)
  return codecs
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
