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
  #wokeAt: number | undefined
  /** The latest `#wokeAt` for which the members have answered, until `end` is called. */
  #answeredFor: number | undefined
  /** The first `#wokeAt` after which no member was reachable, until `end` is called. */
  #aloneSince: number | undefined
  /** When the last long pause ended, and until when the node may wait for members that joined during it. */
  #rejoin = { wokeAt: Infinity, until: -Infinity }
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
      this.#wokeAt = this.#handle.now()
      this.length += gap
    }
    return this.#wokeAt !== undefined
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
    const wokeAt = this.#wokeAt ?? 0
    const now = this.#handle.now()
    // Further pauses extend neither wait for `settle`, or a process that is blocked again and again would never do its job.
    if (members.some(canAnswer)) {
      if (!haveConfirmed(this.#handle, members, wokeAt)) return false
    } else {
      this.#aloneSince ??= wokeAt
      if (now - this.#aloneSince < settle) return false
    }
    if (this.isLong && this.#answeredFor === undefined) this.#rejoin = { wokeAt, until: now + settle }
    this.#answeredFor = wokeAt
    return true
  }

  /**
   * Whether the node is still meeting members that joined during a long pause. A new link gets `listTimeout` milliseconds
   * to name them.
   */
  isRejoining(listTimeout: number): boolean {
    const now = this.#handle.now()
    return now < this.#rejoin.until && this.#handle.isJoining(now - listTimeout, this.#rejoin.wokeAt)
  }

  /** Forgets the pause, unless another one has come since the members answered. */
  end(): void {
    if (this.#answeredFor !== this.#wokeAt) return
    this.#answeredFor = undefined
    this.#aloneSince = undefined
    this.#wokeAt = undefined
    this.length = 0
  }
}
