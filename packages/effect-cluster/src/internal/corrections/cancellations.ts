import { Persisted } from "effect/cluster/ClusterSchema"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as RpcSchema from "effect/rpc/RpcSchema"
import type { Outgoing, Replacements } from "./correction.ts"

/**
 * Keeps callers from cancelling the persisted messages that `isKept` selects. A stream is always cancelled, because it would
 * wait for its reader, and so is a workflow, whose engine relies on its interruptions. `isKept` sees the requests too.
 */
export const withoutCancellations = (isKept: (message: Outgoing) => boolean): Replacements => {
  const isDropped = (message: Outgoing): boolean =>
    Context.get(message.rpc.annotations, Persisted) &&
    isKept(message) &&
    message.envelope._tag === "Interrupt" &&
    !message.envelope.address.entityType.startsWith("Workflow/") &&
    !RpcSchema.isStreamSchema(message.rpc.successSchema)
  return {
    runners: (base) => ({
      notify: (options) => (isDropped(options.message) ? Effect.void : base.notify(options)),
      notifyLocal: (options) => (isDropped(options.message) ? Effect.void : base.notifyLocal(options))
    })
  }
}
