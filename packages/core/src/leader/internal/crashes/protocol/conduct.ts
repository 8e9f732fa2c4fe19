/** Decides what a candidate says about its own work, and whether its own end counts as a death. `../crashGuard.ts` explains the rule. */
import type { Report, Tally } from "./deaths.ts"
import type { Uncaught } from "./uncaughtErrors.ts"

/**
 * What this process knows about its own end:
 *
 * - `running`: Nothing. If it goes down during an attempt, the other candidates count that.
 * - `crashing`: It has stopped the work after an uncaught error, and has counted its own death.
 * - `stopping`: It is going to end, and the other candidates must not count that. This never changes back.
 */
type State = "running" | "crashing" | "stopping"

/** How a candidate ends. It is `unclear` after an uncaught error that isn't held against the work. */
export type Ending = "crashed" | "orderly" | "unclear"

/** One candidate's part in a job. Wherever a method accepts `uncaught`, that is the latest uncaught error, if that counts as a crash. */
export class Conduct {
  readonly #tally: Tally
  #state: State = "running"
  /** The number of attempts in progress. Several jobs can share one leader. */
  #attempts = 0
  /** The last uncaught error that isn't held against the work, or that has been counted. */
  #excused: Uncaught | undefined
  /** Whether this node is the leader. */
  leads = false
  /** Whether any work uses this candidate. A leader that only answers `isSelf` has nothing to report. */
  hasWork = false

  constructor(tally: Tally) {
    this.#tally = tally
  }

  get isWorking(): boolean {
    return this.#attempts > 0
  }

  /** Whether the death of this process would count. */
  get isBusy(): boolean {
    return this.isWorking && this.#state !== "stopping"
  }

  /** What this node has to publish. */
  get report(): Report | undefined {
    if (!this.leads || !this.hasWork) return undefined
    // Without a report, the others would assume that this leader was busy.
    return this.#state === "stopping" ? { ...this.#tally.deaths, isBusy: false } : this.#tally.report(this.isBusy)
  }

  /** An error from before the work began isn't held against it. */
  onAttempt(uncaught: Uncaught | undefined): void {
    if (this.#attempts++ === 0) this.#excused = uncaught
  }

  /** Work that has ended by itself has survived any uncaught error. Work that is cut short after one has crashed its process. */
  onAttemptEnd(isCutShort: boolean, uncaught: Uncaught | undefined, now: number): void {
    this.#attempts--
    if (isCutShort) this.#confess(uncaught, now)
    else this.#excused = uncaught
  }

  /** Notes that the process is told to stop. Returns whether that stop is orderly, which it isn't after an uncaught error. */
  onStopping(uncaught: Uncaught | undefined): boolean {
    if (uncaught !== undefined) return false
    this.#state = "stopping"
    return true
  }

  /** Notes that the process exits during an attempt, without leaving. */
  onExit(uncaught: Uncaught | undefined, now: number): void {
    this.#confess(uncaught, now)
    this.#state = "stopping"
  }

  /** Notes that the candidate ends. If this process has counted its own death, the quarantine only begins now. */
  onEnd(uncaught: Uncaught | undefined, now: number): Ending {
    if (this.#state !== "crashing") return uncaught === undefined ? "orderly" : "unclear"
    this.#state = "running"
    this.#tally.moveTo(now)
    return "crashed"
  }

  #confess(uncaught: Uncaught | undefined, now: number): void {
    if (uncaught === undefined || uncaught === this.#excused || this.#state === "stopping") return
    this.#excused = uncaught
    this.#state = "crashing"
    this.#tally.onOwnDeath(now)
  }
}
