import type * as Clock from "effect/Clock"
import type { Member } from "../../Member.ts"
import type { NodeHandle } from "../nodeHandle.ts"
import { canAnswer, haveConfirmed } from "./participants.ts"

/**
 * Notices that this process has paused for so long that others may take it for dead: under SIGSTOP, with a blocked event loop, or
 * on a sleeping machine. It then asks members for a sign of life. A member's metadata arrives before its answer.
 */
export class Pause {
  readonly #clock: Clock.Clock
  readonly #handle: NodeHandle
  #monotonic: bigint
  #wall: number
  /** The end of the pause by the clock of the engine, until `end`. */
  #wokeAt: number | undefined
  /** The longest time between two calls of `isOpen` in a process that runs, in milliseconds. */
  readonly interval: number
  /** The length of the pause in milliseconds. */
  length = 0

  constructor(handle: NodeHandle) {
    const { clock } = handle
    this.#handle = handle
    this.#clock = clock
    this.#monotonic = clock.monotonicTimeNanosUnsafe()
    this.#wall = clock.currentTimeMillisUnsafe()
    this.interval = handle.suspectAfter / 3
  }

  /** Reads the clocks, and returns whether a pause has happened since `end`. Only the wall clock shows a machine's sleep. */
  isOpen(): boolean {
    const monotonic = this.#clock.monotonicTimeNanosUnsafe()
    const wall = this.#clock.currentTimeMillisUnsafe()
    const gap = Math.max(Number(monotonic - this.#monotonic) / 1_000_000, wall - this.#wall)
    this.#monotonic = monotonic
    this.#wall = wall
    if (gap > this.#handle.suspectAfter) {
      this.#wokeAt = this.#handle.now()
      this.length += gap
    }
    return this.#wokeAt !== undefined
  }

  /** Whether members may have declared this node down, so that it has missed their metadata. */
  get isLong(): boolean {
    return this.length > this.#handle.toleratedPause
  }

  /** Asks these members, and returns whether all have answered since the pause. Without any, it looks for some for `settle` ms. */
  ask(members: ReadonlyArray<Member>, settle: number): boolean {
    const wokeAt = this.#wokeAt ?? 0
    if (!members.some(canAnswer)) return this.#handle.now() - wokeAt >= settle
    return haveConfirmed(this.#handle, members, wokeAt)
  }

  end(): void {
    this.#wokeAt = undefined
    this.length = 0
  }
}
