import * as Effect from "effect/Effect"
import type { Service } from "../../cluster/Cluster.ts"
import { lockoutOf } from "../../cluster/internal/lockedOut.ts"
import { startOf } from "../../cluster/internal/nodeStart.ts"
import type { Member } from "../../nodes/Member.ts"
import type { FeatureNode } from "../../cluster/internal/extension/privateParts.ts"
import { haveConfirmed } from "./participants.ts"

/** The longest time for which a new candidate waits for its node to connect to the other members, in milliseconds. */
const joinTimeout = 30_000

/**
 * How long a candidate waits for a member to send its list of peers, in milliseconds. In a cluster of two, no list
 * ever comes.
 */
const listTimeout = 2_000

/**
 * The waits of a new candidate, which last until it knows a leader. It waits for `settle`, for its node to connect to
 * the members that it has heard of, and for the members to confirm their metadata. It also waits for as long as its node
 * is locked out.
 */
export class Arrival {
  readonly #node: FeatureNode
  readonly #settle: number
  readonly #startedAt: number
  #isOver = false
  /** The time as of which the members have to confirm their metadata, until they have all done so. */
  #unsureSince: number | undefined
  /** Whether `settle` has yet to pass. */
  isSettling = true
  /** Whether the node was locked out at the last check. No event says when that ends. */
  isLockedOut = false

  constructor(node: FeatureNode, settle: number) {
    this.#node = node
    this.#settle = settle
    this.#startedAt = node.now()
  }

  get lacksAnswers(): boolean {
    return this.#unsureSince !== undefined
  }

  /** Updates `isLockedOut`, and warns when it begins to hold the job back. */
  checkLockout(cluster: Service, job: string): Effect.Effect<void> {
    const isExempt = this.#isOver || this.isSettling || startOf(this.#node).stage !== "new"
    return Effect.map(isExempt ? Effect.undefined : lockoutOf(cluster), (lockout) => {
      if (lockout !== undefined && !this.isLockedOut) {
        const text = `the job ${job} is not starting, because this node has no members and ${lockout.cause}; ${lockout.fix}`
        this.#node.log("Warn", `locked out ${job}`, text, { job })
      }
      this.isLockedOut = lockout !== undefined
    })
  }

  /** Whether the node is still connecting to peers, one of which may be the leader. */
  lacksPeers(): boolean {
    if (this.#isOver || this.#settle <= 0) return false
    const now = this.#node.now()
    // Wait a limited time for a link's list of peers. A link from before this candidacy isn't waited for at all.
    const since = Math.max(this.#startedAt, now - Math.min(this.#settle, listTimeout))
    return now < this.#startedAt + joinTimeout && this.#node.timing.isJoining(since)
  }

  /**
   * Demands that the members confirm their metadata, because in a busy cluster their entries can take longer than
   * `settle` to arrive. Their answers usually cause no extra delay if they are asked halfway through.
   */
  onHalfway(): void {
    if (!this.#isOver && this.#settle > 0) this.#unsureSince = this.#node.now()
  }

  /** Pings the members that have yet to confirm their metadata. */
  ask(members: ReadonlyArray<Member>): void {
    if (this.#unsureSince === undefined) return
    if (haveConfirmed(this.#node, members, this.#unsureSince)) this.#unsureSince = undefined
  }

  end(): void {
    const start = startOf(this.#node)
    if (this.#settle > 0 && start.stage === "new") start.stage = "working"
    this.#isOver = true
    this.#unsureSince = undefined
    this.isSettling = false
  }
}
