import type { ShutdownTimers } from "../../../transport/internal/shutdownTimers.ts"

/** The milliseconds that a wait gets even if earlier ones have used up the time, because work may send as it is stopped. */
const leastTime = 400

/**
 * What remains of `drainTimeout`. It only runs down while a stopping node waits for something, so the time that the app takes
 * between two waits, such as a `drainDelay`, costs nothing. Waits that overlap count once.
 */
export class Budget {
  /** The shortest time that `timeLeft` returns. */
  readonly least: number
  readonly #timers: ShutdownTimers
  readonly #isStopping: () => boolean
  #remaining: number
  readonly #waiting = new Set<object>()
  /** Returns the milliseconds since the first of the waits in progress began. */
  #elapsed: (() => number) | undefined

  constructor(timers: ShutdownTimers, drainTimeout: number, isStopping: () => boolean) {
    this.least = Math.min(drainTimeout, leastTime)
    this.#timers = timers
    this.#isStopping = isStopping
    this.#remaining = drainTimeout
  }

  /** The milliseconds that a wait which begins now may take. */
  timeLeft(): number {
    return Math.max(this.#remaining - (this.#elapsed?.() ?? 0), this.least)
  }

  /** Records whether something is waiting for work. */
  setWaiting(waiter: object, isWaiting: boolean): void {
    if (isWaiting && this.#isStopping()) {
      this.#waiting.add(waiter)
      this.#elapsed ??= this.#timers.stopwatch()
    } else if (this.#waiting.delete(waiter) && this.#waiting.size === 0) {
      this.#remaining -= this.#elapsed?.() ?? 0
      this.#elapsed = undefined
    }
  }
}
