/** Repeats a read that a workflow can't do without, and logs why that workflow is waiting. */
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import { innermost } from "./innermost.ts"
import type { Warn } from "./warning.ts"

const retryDelay = "500 millis"

/** Logs the error of a read that is going to be repeated. It does so once a minute, however many workflows are waiting. */
export const warnOfWait = (warn: Warn, error: unknown): Effect.Effect<void> =>
  warn("waiting workflow", `a workflow is waiting until it can read from the database (${innermost(error)})`)

/** Repeats `read` for as long as `mayWait` is true, and then fails with its last error. */
export const insist = <A, E>(
  read: Effect.Effect<A, E>,
  mayWait: Effect.Effect<boolean>,
  warn: Warn
): Effect.Effect<A, E> =>
  Effect.retry(read, {
    while: (error) => Effect.tap(mayWait, (isWaiting) => (isWaiting ? warnOfWait(warn, error) : Effect.void)),
    schedule: Schedule.spaced(retryDelay)
  })
