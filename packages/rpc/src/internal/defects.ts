import { EncodeFailed } from "@gc/core/ChannelError"
import * as AppValues from "@gc/core/unstable/AppValues"
import { logCause, tamed } from "@gc/core/unstable/Safeguards"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as ErrorReporter from "effect/ErrorReporter"
import * as Exit from "effect/Exit"

/** Annotates a cause whose defect the handler has already logged, so that the server doesn't log it again. */
export const AlreadyLogged: Context.Reference<boolean> = Context.Reference<boolean>("@gc/rpc/AlreadyLogged", {
  defaultValue: () => false
})

/**
 * Logs the defects of a server's handlers. The callers receive them too, but the bug has to be
 * fixed on the server.
 */
export const withLoggedDefects = <A, E, R>(served: string, requests: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.gen(function* () {
    const log = Effect.runForkWith(yield* Effect.context<never>())
    const logging = ErrorReporter.make(({ cause }) =>
      log(logCause(`a handler for "${served}" failed with a defect`, cause))
    )
    // Limit the size of the cause first, because Effect formats each error before it reports it.
    const reporter: ErrorReporter.ErrorReporter = {
      ...logging,
      report: (options) => {
        if (!Cause.hasDies(options.cause) || Context.get(Cause.annotations(options.cause), AlreadyLogged)) return
        logging.report({ ...options, cause: tamed(options.cause) })
      }
    }
    const others = yield* ErrorReporter.CurrentErrorReporters
    return yield* Effect.provideService(requests, ErrorReporter.CurrentErrorReporters, new Set([...others, reporter]))
  })

/** Logs the defect of a payload's schema, such as a check whose database is down. */
export const logSchemaDefect = (tag: string, cause: Cause.Cause<unknown>): Effect.Effect<void> =>
  Cause.hasDies(cause) && AppValues.tooDeep(Cause.squash(cause)) === undefined
    ? logCause(`the payload schema of "${tag}" failed with a defect`, cause)
    : Effect.void

/**
 * Replaces the defects in an exit with bounded copies. A handler can throw anything, including
 * values that are too large or impossible to encode.
 */
export const withTameDefects = (exit: Exit.Exit<unknown, unknown>, limit: number): Exit.Exit<unknown, unknown> => {
  if (Exit.isSuccess(exit)) return exit
  AppValues.muteStreams(exit.cause.reasons)
  return Cause.hasDies(exit.cause) ? Exit.failCause(tamed(exit.cause, limit)) : exit
}

/** Returns `EncodeFailed` for the error about a request that is too deep or that JSON would change, and any other error as it is. */
export const explained = (error: unknown): unknown => {
  // The constructor of a schema wraps the overflow of the stack.
  const cause = AppValues.peek(error, "cause")
  const detail = AppValues.JsonLoss.is(error)
    ? error.message
    : AppValues.tooDeep(Cause.isCause(cause) ? Cause.squash(cause) : error)
  return detail === undefined ? error : new EncodeFailed({ detail })
}

/** Turns the failure to encode a request into a defect, as `effect/rpc` does. */
export const orDieExplained = <A, E>(encoding: Effect.Effect<A, E>): Effect.Effect<A> =>
  Effect.catchCause(encoding, (cause) =>
    Cause.hasInterruptsOnly(cause) ? Effect.interrupt : Effect.die(explained(Cause.squash(cause)))
  )
