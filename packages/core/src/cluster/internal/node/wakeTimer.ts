import * as Effect from "effect/Effect"
import type * as Fiber from "effect/Fiber"

/** Calls `onDue` at a time that can be changed. */
export class WakeTimer {
  readonly #now: () => number
  readonly #onDue: () => void
  readonly #fork: (effect: Effect.Effect<void>) => Fiber.Fiber<void>
  #at = Infinity
  #sleepingUntil = Infinity
  #sleeper: Fiber.Fiber<void> | undefined

  constructor(now: () => number, onDue: () => void, fork: (effect: Effect.Effect<void>) => Fiber.Fiber<void>) {
    this.#now = now
    this.#onDue = onDue
    this.#fork = fork
  }

  /** Sets the time at which `onDue` is called, replacing any earlier setting. */
  set(at: number): void {
    this.#at = at
    if (at >= this.#sleepingUntil) return
    const replaced = this.#sleeper
    // Start the new sleep before the old one ends: a virtual clock would skip the time between them.
    this.#sleep()
    replaced?.interruptUnsafe()
  }

  #sleep(): void {
    this.#sleepingUntil = this.#at
    this.#sleeper = this.#fork(
      Effect.andThen(Effect.sleep(Math.ceil(Math.max(0, this.#at - this.#now()))), Effect.sync(this.#onWake))
    )
  }

  readonly #onWake = (): void => {
    this.#sleepingUntil = Infinity
    this.#sleeper = undefined
    if (this.#now() >= this.#at) this.#onDue()
    // The deadline was postponed while we slept, so sleep again.
    else this.#sleep()
  }
}
