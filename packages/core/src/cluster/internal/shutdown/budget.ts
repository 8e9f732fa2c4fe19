import type * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import { stopwatch } from "../../../safeguards/internal/eitherClock.ts"

/** The milliseconds that a wait gets even if earlier ones have used up the time, because work may send as it is stopped. */
const leastTime = 400

/**
 * What remains of `drainTimeout`. It only runs down while a stopping node waits for something, so the time that the app takes
 * between two waits, such as a `drainDelay`, costs nothing. Waits that overlap count once.
 */
export class Budget {
  /** The shortest time that `timeLeft` returns. */
  readonly least: number
  readonly #clock: Clock.Clock
  readonly #isStopping: () => boolean
  #remaining: number
  #waits = 0
  /** Returns the milliseconds since the first of the waits in progress began. */
  #elapsed: (() => number) | undefined

  constructor(clock: Clock.Clock, drainTimeout: number, isStopping: () => boolean) {
    this.least = Math.min(drainTimeout, leastTime)
    this.#clock = clock
    this.#isStopping = isStopping
    this.#remaining = drainTimeout
  }

  /** The milliseconds that a wait which begins now may take. */
  timeLeft(): number {
    return Math.max(this.#remaining - (this.#elapsed?.() ?? 0), this.least)
  }

  /** Starts to count a wait, and returns the function that ends it. */
  spend(): () => void {
    if (!this.#isStopping()) return () => {}
    const elapsed = (this.#elapsed ??= stopwatch(this.#clock))
    this.#waits++
    return () => {
      if (--this.#waits > 0) return
      this.#remaining -= elapsed()
      this.#elapsed = undefined
    }
  }

  /** Counts the time that an effect takes. */
  during(wait: Effect.Effect<void>): Effect.Effect<void> {
    return Effect.acquireUseRelease(
      Effect.sync(() => this.spend()),
      () => wait,
      (end) => Effect.sync(end)
    )
  }
}
