/**
 * Tells deploys from crashes, in the same way for every kind of work.
 *
 * A deploy that kills its servers looks like work that crashes them, except that it never kills a process that it has started.
 * Only the death of a process that is younger than the first death therefore makes a quarantine longer (`countAtStake`).
 *
 * A deploy may also bring the fix. Once only processes are left that have started since the last death, and the latest one to go
 * was stopped on purpose, the work gets an early attempt (`Departures`). If that process dies too, the quarantines begin again with
 * the shortest, because it may only have been killed.
 */
import { healthyAfter, lastWait, restartTime } from "./quarantine.ts"

/** How long the youngest process waits for a younger one if nothing says whether it has the new code, in milliseconds. */
const doubtTime = 10_000

/**
 * Returns the count that a process leaves behind while it does the work, to which its death adds one. A **veteran** is a process that
 * has known the work without any deaths. Its death starts the first quarantine or repeats the last one.
 *
 * Work that a deploy has **released** keeps its count while it waits, so that the last server is still protected from it.
 */
export const countAtStake = (count: number, isVeteran: boolean, isReleased: boolean): number => {
  if (count < 2) return count
  if (isReleased) return 1
  return isVeteran ? count - 1 : count
}

/** A process that can do the work. */
export interface Process {
  readonly instance: string
  /** When it started, in milliseconds since 1970. */
  readonly generation: number
  readonly appVersion?: string | undefined
}

/**
 * Returns the process that should make the next attempt, which is the youngest. A deploy has most likely replaced that one already,
 * so healthy work is safe there, and a fix is there first. Crashing work meets no veteran there, so its quarantines grow.
 */
export const youngestOf = <P extends Process>(self: Process, others: ReadonlyArray<P>): P | undefined => {
  const isYounger = (one: Process, other: Process): boolean =>
    one.generation > other.generation || (one.generation === other.generation && one.instance > other.instance)
  return others.reduce<P | undefined>((best, each) => (isYounger(each, best ?? self) ? each : best), undefined)
}

export interface Departure {
  readonly process: Process
  /** When this node saw it, in milliseconds since 1970. */
  readonly at: number
  /** Whether the process was stopped on purpose. */
  readonly isOrderly: boolean
}

/** Follows the other processes that can do some work. */
export class Departures {
  readonly #self: Process
  /** The instances that are members, and could do the work at some time. A process gives up its work before it leaves. */
  readonly #known = new Set<string>()
  /** The generation of the youngest of them that was older than this process, and has been stopped on purpose. */
  #elder = -Infinity
  #latest: Departure | undefined

  constructor(self: Process) {
    this.#self = self
  }

  get latest(): Departure | undefined {
    return this.#latest
  }

  /**
   * Until when the process that went last is expected back, or `-Infinity`. If it was stopped and had another version, this process
   * may be its only replacement, and may have the fix.
   */
  get backAt(): number {
    const latest = this.#latest
    if (latest === undefined) return -Infinity
    const isReplaced = latest.isOrderly && latest.process.appVersion !== this.#self.appVersion
    return latest.at + (isReplaced ? lastWait : restartTime)
  }

  onCandidate({ instance }: Process): void {
    this.#known.add(instance)
  }

  /** Notes that a member has gone. It is ignored unless it has been a candidate. */
  onGone(departure: Departure): void {
    const { generation, instance } = departure.process
    if (!this.#known.delete(instance)) return
    this.#latest = departure
    if (departure.isOrderly && generation < this.#self.generation) this.#elder = Math.max(this.#elder, generation)
  }

  /**
   * Returns when this process may make an early attempt, or `Infinity` unless a deploy has replaced the servers. `diedAt` is the last
   * death during any work, so that two pieces of work can't take each other's crashes for deploys.
   *
   * A process that started just after the death may only be the supervisor's restart of the old code. It leaves the deploy time to
   * replace it too, unless its version is new, or the deploy has already replaced an earlier restart.
   */
  earlyAttemptAt(diedAt: number, others: ReadonlyArray<Process>): number {
    const [self, latest] = [this.#self, this.#latest]
    if (latest?.isOrderly !== true || [self, ...others].some(({ generation }) => generation <= diedAt)) return Infinity
    const mayBeRestart = this.#elder <= diedAt && self.generation < diedAt + restartTime
    if (!mayBeRestart || self.appVersion !== latest.process.appVersion) return latest.at
    const isYoungest = youngestOf(self, others) === undefined
    return latest.at + (isYoungest && self.appVersion === undefined ? doubtTime : healthyAfter)
  }
}
