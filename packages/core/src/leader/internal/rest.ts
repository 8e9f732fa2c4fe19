import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type { OptionInvalid } from "../../errors/ClusterError.ts"
import { untilSuccess } from "../../safeguards/internal/background.ts"
import { doublingDelay, restartDelays } from "../../safeguards/internal/doublingDelay.ts"
import { logSafely } from "../../safeguards/internal/logLines.ts"

/** If a node has been a candidate for this long before its job fails, the backoff is reset. In milliseconds. */
const stableAfter = 2 * restartDelays.longest

/** How a candidate withdraws and comes back. */
interface Steps {
  /** Calls for a new decision about the candidate's role. */
  readonly onChange: () => void
  /** Removes the candidate's entry, once it has given up the lead. */
  readonly withdraw: Effect.Effect<void>
  /** Publishes the entry of a new candidate. */
  readonly enter: Effect.Effect<void, OptionInvalid>
}

/** Withdraws a candidate whose job has failed, so that another member takes over, and enters it again after a delay. */
export class Rest {
  readonly #failed = Latch.makeUnsafe()
  readonly #idle = Latch.makeUnsafe(true)
  /** The number of jobs that are running or stopping. */
  #jobs = 0

  /** Whether the node must not lead. That lasts from a failure until the node is a candidate again. */
  get isResting(): boolean {
    return Latch.isOpen(this.#failed)
  }

  onFailure(): void {
    this.#failed.openUnsafe()
  }

  /** Runs a job. The node waits for it to stop before it withdraws, so that the next leader doesn't start beside it. */
  track<A, E, R>(job: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> {
    return Effect.acquireUseRelease(
      Effect.sync(() => void (this.#jobs++ === 0 && this.#idle.closeUnsafe())),
      () => job,
      () => Effect.sync(() => void (--this.#jobs === 0 && this.#idle.openUnsafe()))
    )
  }

  /** Handles each failure, until it is interrupted. It waits at most `stopTimeout` milliseconds for the leader's other jobs. */
  run(name: string, stopTimeout: number, { enter, onChange, withdraw }: Steps): Effect.Effect<never> {
    return Effect.gen({ self: this }, function* () {
      const now = Effect.clockWith((clock) => clock.currentTimeMillis)
      const giveUp = (): Effect.Effect<void> =>
        logSafely(
          "Warn",
          `a job has failed, and another job of the leader ${name} did not stop within ${stopTimeout / 1_000} s, so the next leader may start it while it is still running here; stop the job when it is told to, or raise its stopTimeout option`
        )
      for (let failures = 1; ; failures++) {
        const enteredAt = yield* now
        yield* this.#failed.await
        if ((yield* now) - enteredAt >= stableAfter) failures = 1
        const delay = doublingDelay(restartDelays, failures)
        onChange()
        yield* Effect.timeoutOrElse(this.#idle.await, { duration: stopTimeout, orElse: giveUp })
        yield* withdraw
        yield* logSafely(
          "Warn",
          `this node is no longer a candidate for ${name}, so that another can take over; it becomes one again in ${delay / 1_000} s`
        )
        yield* Effect.sleep(delay)
        yield* untilSuccess(`cannot make this node a candidate for ${name}; trying again`, enter)
        this.#failed.closeUnsafe()
        onChange()
      }
    })
  }
}
