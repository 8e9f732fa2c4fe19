import type * as Clock from "effect/Clock"

/** The least difference between the two clocks that counts as a jump, in milliseconds. */
const minJump = 1_000

/** The maximum number of jumps of the wall clock that are remembered. */
const maxJumps = 16

/**
 * The two clocks of a node, in milliseconds since 1970. `now` never goes back, so that setting the clock makes no member look dead. The wall
 * clock jumps against it when it is set, and on Linux when the machine sleeps.
 */
export class Clocks {
  readonly #clock: Clock.Clock
  readonly #startedAt: number
  readonly #startNanos: bigint
  /** The recent jumps of the wall clock: when each was noticed, and the value of `offset` before it. */
  #jumps: ReadonlyArray<{ readonly at: number; readonly offset: number }> = []
  /** The wall clock minus `now`, as of the last jump. */
  offset = 0

  constructor(clock: Clock.Clock) {
    this.#clock = clock
    this.#startedAt = clock.currentTimeMillisUnsafe()
    this.#startNanos = clock.monotonicTimeNanosUnsafe()
  }

  /** The wall clock at the start, plus monotonic time. */
  now(): number {
    return this.#startedAt + Number(this.#clock.monotonicTimeNanosUnsafe() - this.#startNanos) / 1_000_000
  }

  /** Compares the clocks, and returns whether the wall clock has jumped. */
  hasJumped(): boolean {
    const at = this.now()
    const offset = this.#clock.currentTimeMillisUnsafe() - at
    if (Math.abs(offset - this.offset) < minJump) return false
    this.#jumps = [...this.#jumps.slice(1 - maxJumps), { at, offset: this.offset }]
    this.offset = offset
    return true
  }

  /** Converts a time from `now` to wall-clock time, as the wall clock is currently set. */
  toWall(at: number): number {
    return Math.round(at + this.offset)
  }

  /**
   * Converts a time from `now` to the earliest wall-clock time that it can stand for. If the wall clock has jumped
   * since, we can't tell whether it was corrected or the machine slept, and a sleep doesn't shift earlier times.
   */
  toEarliestWall(at: number): number {
    return Math.floor(
      at + Math.min(this.offset, ...this.#jumps.filter((jump) => jump.at >= at).map((jump) => jump.offset))
    )
  }
}
