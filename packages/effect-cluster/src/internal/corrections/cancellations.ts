import { Persisted } from "effect/cluster/ClusterSchema"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import type * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import type { Outgoing, Replacements } from "./correction.ts"

/**
 * Keeps callers from cancelling the persisted messages that `isKept` selects. A stream is always cancelled, because it would
 * wait for its reader, and so is a workflow, whose engine relies on its interruptions.
 */
export const withoutCancellations = (isKept: (rpc: Rpc.AnyWithProps) => boolean): Replacements => {
  const isDropped = ({ envelope, rpc }: Outgoing): boolean =>
    envelope._tag === "Interrupt" &&
    !envelope.address.entityType.startsWith("Workflow/") &&
    Context.get(rpc.annotations, Persisted) &&
    !RpcSchema.isStreamSchema(rpc.successSchema) &&
    isKept(rpc)
  return {
    runners: (base) => ({
      notify: (options) => (isDropped(options.message) ? Effect.void : base.notify(options)),
      notifyLocal: (options) => (isDropped(options.message) ? Effect.void : base.notifyLocal(options))
    })
  }
}
