/**
 * Effect cancels a persisted message whenever its caller is interrupted, and stores that interruption as the result. This keeps two kinds:
 *
 * - A message with a primary key. Every later call with that key would be interrupted too, and the handler would never run again.
 * - Any message of a stopping process. Effect only notices the stop once its layers close, but a signal interrupts the callers before
 *   that, so every deploy would cancel the messages that they are waiting for.
 *
 * A stream is always cancelled, because it would wait for its reader, and so is a workflow, whose engine relies on its interruptions.
 */
import * as Effect from "effect/Effect"
import * as PrimaryKey from "effect/PrimaryKey"
import * as RpcSchema from "effect/rpc/RpcSchema"
import { type Correction, isPersisted, type Outgoing, withNotifications } from "./correction.ts"

export const cancelledMessages: Correction = ({ cluster }) => {
  /** The RPCs whose requests have keys. A schema doesn't always tell, and an interruption has no payload. */
  const keyed = new WeakSet<object>()

  const isDropped = ({ envelope, rpc }: Outgoing): boolean =>
    envelope._tag === "Interrupt" &&
    isPersisted(rpc) &&
    (keyed.has(rpc) || cluster.unstableInternals().shutdown.isStopping) &&
    !envelope.address.entityType.startsWith("Workflow/") &&
    !RpcSchema.isStreamSchema(rpc.successSchema)

  return {
    runners: (base) =>
      withNotifications(base, ({ message }, send) => {
        const { envelope, rpc } = message
        if (envelope._tag === "Request" && PrimaryKey.isPrimaryKey(envelope.payload)) keyed.add(rpc)
        return isDropped(message) ? Effect.void : send()
      })
  }
}
