import type * as Clock from "effect/Clock"
import type { Member } from "../../nodes/Member.ts"
import type { NodeHandle } from "../../cluster/internal/nodeHandle.ts"
import { canAnswer, haveConfirmed } from "./participants.ts"

/**
 * Detects that this process was paused for so long that others may consider it dead, for example by SIGSTOP, a blocked
 * event loop or a sleeping machine. It then pings the members. A member's metadata arrives before its answer, so the
 * answers prove that this node's view is up to date again.
 */
export class Pause {
  readonly #clock: Clock.Clock
  readonly #handle: NodeHandle
  #monotonic: bigint
  #wall: number
  /**
   * When the process resumed, on the node's clock. It is `undefined` if there has been no pause since `end` was called.
   */
  wokeAt: number | undefined
  /** How often `isOpen` has to be called so that the gaps between calls aren't taken for pauses, in milliseconds. */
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
      this.wokeAt = this.#handle.now()
      this.length += gap
    }
    return this.wokeAt !== undefined
  }

  /**
   * Whether the pause was so long that members may have declared this node down, and stopped sending it their metadata.
   */
  get isLong(): boolean {
    return this.length > this.#handle.toleratedPause
  }

  /**
   * Pings these members, and returns whether all have answered since the pause. If none is reachable, it returns `true`
   * once `settle` milliseconds have passed.
   */
  ask(members: ReadonlyArray<Member>, settle: number): boolean {
    const wokeAt = this.wokeAt ?? 0
    if (!members.some(canAnswer)) return this.#handle.now() - wokeAt >= settle
    return haveConfirmed(this.#handle, members, wokeAt)
  }

  end(): void {
    this.wokeAt = undefined
    this.length = 0
  }
}
