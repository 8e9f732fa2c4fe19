import { tooDeep } from "@gc/core/unstable/Nesting"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as ErrorReporter from "effect/ErrorReporter"

/** Logs the defects of a server's handlers. Their callers receive them, too, but cannot mend them. */
export const withLoggedDefects = <A, E, R>(served: string, requests: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.gen(function* () {
    const log = Effect.runForkWith(yield* Effect.context<never>())
    const reporter = ErrorReporter.make(({ cause }) => {
      if (cause.reasons.some(({ _tag }) => _tag === "Die"))
        log(Effect.logError(`a handler for "${served}" failed with a defect`, cause))
    })
    const others = yield* ErrorReporter.CurrentErrorReporters
    return yield* Effect.provideService(requests, ErrorReporter.CurrentErrorReporters, new Set([...others, reporter]))
  })

/** Logs the defect of a payload's schema, such as a check whose database is down. A payload that is merely wrong is the caller's problem. */
export const logSchemaDefect = (tag: string, cause: Cause.Cause<unknown>): Effect.Effect<void> =>
  Cause.hasDies(cause) && tooDeep(Cause.squash(cause)) === undefined
    ? Effect.logError(`the payload schema of "${tag}" failed with a defect`, cause)
    : Effect.void
