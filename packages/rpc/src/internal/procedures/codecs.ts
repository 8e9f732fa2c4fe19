/** Converts the values of an RPC from and to the JSON of procedures. */
import { type Codec, codecOf } from "@gc/core/unstable/Calls"
import * as Context from "effect/Context"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import * as Schema from "effect/Schema"
import { propsOf } from "../fields.ts"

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

const byRpc = new WeakMap<Rpc.Any, Codecs>()

export const procedureCodecsOf = (rpc: Rpc.Any): Codecs => {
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
