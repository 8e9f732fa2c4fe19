/**
 * Inside `sql.withTransaction`, Effect wakes the receiver of a persisted message before the message has been committed. On PostgreSQL, the
 * receiver finds nothing until its next poll. On SQLite, it blocks its process while it waits for the transaction, which in turn waits for
 * the receiver's answer to the next wake.
 *
 * Effect only postpones the wakes in the transactions of its `MessageStorage`, where it collects them in an internal reference. This
 * provides that reference in any transaction, and runs the collected wakes after the outermost commit.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { type Correction, withNotifications } from "./correction.ts"

/** Effect doesn't export this reference, but finds it by its key. */
const Wakes = Context.Reference<Array<Effect.Effect<void, unknown>> | undefined>(
  "effect/cluster/MessageStorage/TransactionNotifications",
  { defaultValue: () => undefined }
)

export const earlyWakes: Correction = ({ sql }) => {
  const afterCommit = <E>(send: Effect.Effect<void, E>): Effect.Effect<void, E> =>
    Effect.withFiber((fiber) => {
      if (Context.getOrUndefined(fiber.context, sql.transactionService) === undefined) return send
      const wakes: Array<Effect.Effect<void, unknown>> = []
      return Effect.flatMap(Effect.provideService(send, Wakes, wakes), () =>
        wakes.length === 0 ? Effect.void : sql.afterCommit(Effect.ignore(Effect.all(wakes)))
      )
    })
  return { runners: (base) => withNotifications(base, ({ discard }, send) => (discard ? afterCommit(send()) : send())) }
}
