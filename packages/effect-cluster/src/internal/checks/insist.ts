/** Repeats a read that a workflow can't do without, and logs why that workflow is waiting. */
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import { innermost } from "./innermost.ts"
import { makeWarning } from "./warning.ts"

const retryDelay = "500 millis"

const waitingWarning = (error: unknown): string =>
  `a workflow is waiting until it can read from the database (${innermost(error)})`

/** Repeats `read` for as long as `mayWait` is true, and then fails with its last error. */
export type Insist = <A, E>(read: Effect.Effect<A, E>, mayWait: Effect.Effect<boolean>) => Effect.Effect<A, E>

/** The reads of the returned function share one warning a minute, however many workflows are waiting. */
export const makeInsist = (): Insist => {
  const warn = makeWarning()
  return (read, mayWait) =>
    Effect.retry(read, {
      while: (error) => Effect.tap(mayWait, (isWaiting) => (isWaiting ? warn(waitingWarning(error)) : Effect.void)),
      schedule: Schedule.spaced(retryDelay)
    })
}
