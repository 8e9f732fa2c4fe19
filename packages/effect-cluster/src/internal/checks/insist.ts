/** Repeats a read that a workflow can't do without, and logs why that workflow is waiting. */
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import { innermost } from "./innermost.ts"
import { makeWarning } from "./warning.ts"

const retryDelay = "500 millis"

/** Logs the error of a read that is going to be repeated. */
export type WarnOfWait = (error: unknown) => Effect.Effect<void>

/** The returned function logs once a minute, however many workflows are waiting. */
export const makeWaitWarning = (): WarnOfWait => {
  const warn = makeWarning()
  return (error) => warn(`a workflow is waiting until it can read from the database (${innermost(error)})`)
}

/** Repeats `read` for as long as `mayWait` is true, and then fails with its last error. */
export const insist = <A, E>(
  read: Effect.Effect<A, E>,
  mayWait: Effect.Effect<boolean>,
  warn: WarnOfWait
): Effect.Effect<A, E> =>
  Effect.retry(read, {
    while: (error) => Effect.tap(mayWait, (isWaiting) => (isWaiting ? warn(error) : Effect.void)),
    schedule: Schedule.spaced(retryDelay)
  })
