import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type { ShutdownTimers } from "../../../transport/internal/shutdownTimers.ts"

/** The time between two checks, in milliseconds. */
const checkInterval = 5

/** Waits for conditions that cause no event, such as a reader becoming idle. An event for that would cost time for each message. */
export class Poller {
  readonly #timers: ShutdownTimers
  /** The latches of the waits in progress. Opening one makes it check again. */
  readonly #latches = new Set<Latch.Latch>()

  constructor(timers: ShutdownTimers) {
    this.#timers = timers
  }

  /** Makes the waits in progress check again now. */
  wake(): void {
    if (this.#latches.size > 0) for (const latch of Array.from(this.#latches)) latch.openUnsafe()
  }

  /** Waits until a check passes. It doesn't wait at all if the first one does. */
  until(isOver: () => boolean): Effect.Effect<void> {
    return Effect.suspend(() => {
      const woken = Latch.makeUnsafe()
      // Yielding lets listeners take the messages that came with an answer, so that they don't count as busy.
      const pause = Effect.andThen(
        Effect.raceFirst(Effect.interruptible(woken.await), this.#timers.sleep(checkInterval)),
        Effect.yieldNow
      )
      const check: Effect.Effect<void> = Effect.suspend(() => {
        woken.closeUnsafe()
        return isOver() ? Effect.void : Effect.andThen(pause, check)
      })
      this.#latches.add(woken)
      return Effect.ensuring(
        check,
        Effect.sync(() => this.#latches.delete(woken))
      )
    })
  }
}
