/**
 * The workflow engine gives up on three of its own reads after at most four attempts, and treats the outage as a defect of the workflow.
 * It runs the compensations, and then either stores that defect or plays the workflow again.
 *
 * - Before it repeats an activity that has moved or suspended, the engine reads its old reply. The activity is now requested
 *   again, which waits for the database or for a move, like any other activity.
 * - When a run suspends or moves, the engine looks for a cancellation. That can't be interrupted, so it must not wait. It finds
 *   nothing instead, which is safe because a cancellation wakes its workflow with a message of its own.
 * - When a run polls or cancels another execution, such as its child, the engine reads that execution's result. This read now waits
 *   for the database, until Effect drops the run.
 *
 * The engine never gives up on a fourth read. When a body has ended, it looks for parents to wake, and can't be interrupted, so the process
 * can't stop during an outage. That read now ends once Effect has dropped the run, whose next play wakes them.
 */
import * as Cause from "effect/Cause"
import { PersistenceError } from "effect/cluster/ClusterError"
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import type * as Scope from "effect/Scope"
import type { SqlClient } from "effect/sql/SqlClient"
import { insist, warnOfWait } from "../checks/insist.ts"
import type { Warn } from "../checks/warning.ts"
import type { Correction } from "./correction.ts"
import { abandon, type Engine, interruptSignal, isClosed, withEngine, withRuns } from "./workflowRuns.ts"

/** How often the engine tries to read the message that cancels a workflow. */
const maxAttempts = 4

/** One run's lookups of its cancellation and of other executions. Each takes several statements if it finds a request. */
interface Lookup {
  readonly handlers: Scope.Scope
  /** Repeats a read of another execution. */
  readonly insist: <A, E>(read: Effect.Effect<A, E>) => Effect.Effect<A, E>
  failures: number
  requestId?: Snowflake | undefined
  /** The requests of the executions that the run has looked up. */
  readonly executions: Set<Snowflake>
}

const CurrentLookup = Context.Reference<Lookup | undefined>("@gc/effect-cluster/CurrentLookup", {
  defaultValue: () => undefined
})

/** The defect does no harm once the handlers have closed, and going on would then delay the stop. */
const orNothing = <A, E>(lookup: Lookup, read: Effect.Effect<A, E>, nothing: A): Effect.Effect<A, E> =>
  read.pipe(
    Effect.catch((error) =>
      ++lookup.failures < maxAttempts || isClosed(lookup.handlers) ? Effect.fail(error) : Effect.succeed(nothing)
    )
  )

/** A transaction can't recover from a failed statement, so a read isn't repeated inside one. */
const mayWait = (sql: SqlClient, handlers: Scope.Scope): Effect.Effect<boolean> =>
  Effect.map(
    Effect.serviceOption(sql.transactionService),
    (transaction) => !isClosed(handlers) && Option.isNone(transaction)
  )

const readRows = <A, E>(
  ids: Iterable<Snowflake>,
  read: (ids: Array<Snowflake>) => Effect.Effect<Array<A>, E>
): Effect.Effect<Array<A>, E> =>
  CurrentLookup.use((lookup) => {
    const all = [...ids]
    if (lookup === undefined) return read(all)
    if (lookup.requestId !== undefined && all.includes(lookup.requestId)) return orNothing(lookup, read(all), [])
    return all.some((id) => lookup.executions.has(id)) ? lookup.insist(read(all)) : read(all)
  })

const repeatActivities = (base: Engine, warn: Warn): Partial<Engine> => {
  // A defect of the activity's own code doesn't arrive here, because it is part of the result.
  const activityExecute: Engine["activityExecute"] = (...given) =>
    Effect.catchCauseIf(
      base.activityExecute(...given),
      ({ reasons }) => reasons.every((reason) => reason._tag === "Die" && reason.defect instanceof PersistenceError),
      (cause) => Effect.andThen(warnOfWait(warn, Cause.squash(cause)), activityExecute(...given))
    )
  return { activityExecute }
}

export const failedReads: Correction = ({ sql, warn }) => {
  return {
    sharding: withRuns((run, handlers) =>
      Effect.provideService(
        withEngine(run, (base) => repeatActivities(base, warn)),
        CurrentLookup,
        {
          handlers,
          insist: (read) => insist(read, mayWait(sql, handlers), warn),
          failures: 0,
          executions: new Set<Snowflake>()
        }
      )
    ),
    engineStorage: (base) => ({
      requestIdForPrimaryKey: (key, ...rest) =>
        CurrentLookup.use((lookup) => {
          const read = base.requestIdForPrimaryKey(key, ...rest)
          if (lookup === undefined) return read
          if (key.tag === "run") {
            return Effect.tap(lookup.insist(read), (id) =>
              Effect.sync(() => Option.isSome(id) && lookup.executions.add(id.value))
            )
          }
          if (key.id !== interruptSignal) return read
          return Effect.tap(orNothing(lookup, read, Option.none()), (id) =>
            Effect.sync(() => (lookup.requestId = Option.getOrUndefined(id)))
          )
        }),
      // Each attempt to wake the parents begins with this statement.
      requestsForAddress: (...given) =>
        Effect.catchTag(base.requestsForAddress(...given), "PersistenceError", (error) =>
          CurrentLookup.use((lookup) =>
            lookup !== undefined && isClosed(lookup.handlers)
              ? abandon
              : Effect.andThen(warnOfWait(warn, error), Effect.fail(error))
          )
        ),
      repliesForUnfiltered: (ids, ...rest) => readRows(ids, (all) => base.repliesForUnfiltered(all, ...rest)),
      unprocessedMessagesById: (ids, ...rest) => readRows(ids, (all) => base.unprocessedMessagesById(all, ...rest))
    })
  }
}
