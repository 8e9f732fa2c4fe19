/** Runs the app's code in the background, where nobody would see a failure unless gc logged it. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import type * as Scope from "effect/Scope"
import { withoutContext } from "../unstable/NoContext.ts"

/** The first and the longest delay after a failure, in milliseconds. */
export const [minDelay, maxDelay] = [1_000, 30_000]

export const nextDelay = (delay: number): number => Math.min(2 * delay, maxDelay)

/**
 * Runs an effect outside every `AsyncLocalStorage`, and returns how it ended. It gets a fiber of its own, so that it
 * can't interrupt its caller. An interruption of the caller waits for that fiber.
 */
export const isolated = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<Exit.Exit<A, E>, never, R> =>
  Effect.acquireUseRelease(
    Effect.map(Effect.context<R>(), (context) => withoutContext(() => Effect.runForkWith(context)(effect))),
    Fiber.await,
    Fiber.interrupt
  )

/**
 * Runs a handler in a scope of its own, and logs its failure instead of passing it on. That includes a failure while it
 * is being interrupted, and an interruption that didn't come from the caller.
 */
export const logFailure = <A, E, R>(
  text: string,
  handler: () => Effect.Effect<A, E, R>
): Effect.Effect<void, never, Exclude<R, Scope.Scope>> => {
  const logged = Effect.onError(Effect.scoped(Effect.suspend(handler)), (cause) =>
    Cause.hasInterruptsOnly(cause) ? Effect.void : Effect.logError(text, cause)
  )
  return Effect.flatMap(isolated(logged), (exit) =>
    Exit.isFailure(exit) && Cause.hasInterruptsOnly(exit.cause) ? Effect.logError(text, exit.cause) : Effect.void
  )
}

/** Repeats an effect until it succeeds. Each failure is logged with `text`, followed by the delay. */
export const untilSuccess = <A, E, R>(text: string, effect: Effect.Effect<A, E, R>): Effect.Effect<A, never, R> =>
  Effect.gen(function* () {
    for (let delay = minDelay; ; delay = nextDelay(delay)) {
      const exit = yield* isolated(effect)
      if (Exit.isSuccess(exit)) return exit.value
      yield* Effect.logError(`${text} in ${delay / 1_000} s`, exit.cause)
      yield* Effect.sleep(delay)
    }
  })
