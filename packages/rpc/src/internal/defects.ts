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
