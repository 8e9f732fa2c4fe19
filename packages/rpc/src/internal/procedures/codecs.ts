/** Converts the values of an RPC from and to the JSON of procedures. */
import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import * as Context from "effect/Context"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import * as Schema from "effect/Schema"
import { propsOf } from "../fields.ts"

export interface Codecs {
  readonly isStream: boolean
  readonly input: ProcedureFormat.Codec
  /** The result, or one item of a stream. */
  readonly output: ProcedureFormat.Codec
  /** The errors of the RPC, of its stream and of its middleware. */
  readonly error: ProcedureFormat.Codec
  /** The RPC's own schema for defects, if it has one. */
  readonly defect: ProcedureFormat.Codec | undefined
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
    input: ProcedureFormat.codecOf(payloadSchema, options),
    output: ProcedureFormat.codecOf(stream?.success ?? successSchema, options),
    // Errors are decoded without the RPC's parse options, which might reject the extra properties
    // that JavaScript errors always have.
    error: ProcedureFormat.codecOf(Schema.Union(errors)),
    defect: defectSchema === Schema.Defect() ? undefined : ProcedureFormat.codecOf(defectSchema, options)
  }
  byRpc.set(rpc, codecs)
  return codecs
}
