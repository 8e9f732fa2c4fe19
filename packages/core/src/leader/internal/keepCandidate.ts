import * as Clock from "effect/Clock"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Scope from "effect/Scope"
import type { OptionInvalid } from "../../errors/ClusterError.ts"
import { maxDelay, minDelay, nextDelay } from "../../safeguards/internal/background.ts"
import { logCause, logSafely } from "../../safeguards/internal/logLines.ts"

/** If a node has been a candidate for this long before its job fails, the backoff is reset. In milliseconds. */
const stableAfter = 2 * maxDelay

/**
 * Keeps this node a candidate until the scope closes. `enter` makes it one, and `work` runs the job whenever it leads.
 *
 * If the first `enter` fails, so does this effect. After any later failure, the node withdraws, so that another member
 * takes over, and enters again after a delay.
 */
export const keepCandidate = <A, E, R, R2>(
  name: string,
  enter: Effect.Effect<A, OptionInvalid, R>,
  work: (entered: A) => Effect.Effect<never, E, R2>
): Effect.Effect<void, OptionInvalid, R | R2 | Scope.Scope> =>
  Effect.gen(function* () {
    const first = Deferred.makeUnsafe<unknown, OptionInvalid>()
    const entering = Effect.onExit(enter, (exit) => {
      const isFirst = Deferred.doneUnsafe(first, exit)
      if (isFirst || Exit.isSuccess(exit) || Exit.hasInterrupts(exit)) return Effect.void
      return logCause(`cannot make this node a candidate for ${name} again`, exit.cause)
    })
    const attempts = Effect.gen(function* () {
      for (let delay = minDelay; ; delay = nextDelay(delay)) {
        const startedAt = yield* Clock.currentTimeMillis
        // `runJob` logs why the job has failed.
        yield* Effect.exit(Effect.scoped(Effect.flatMap(entering, work)))
        if (Exit.isFailure(yield* Effect.exit(Deferred.await(first)))) return
        if ((yield* Clock.currentTimeMillis) - startedAt >= stableAfter) delay = minDelay
        yield* logSafely(
          "Warn",
          `this node is no longer a candidate for ${name}, so that another can take over; it becomes one again in ${delay / 1_000} s`
        )
        yield* Effect.sleep(delay)
      }
    })
    yield* Effect.forkScoped(attempts, { startImmediately: true })
    yield* Deferred.await(first)
  })
