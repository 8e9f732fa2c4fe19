/** Counts the processes that have died in a row during a job. `../crashGuard.ts` explains the rule. */
import { ownKeys } from "../../../../protocol/wire/ownKeys.ts"
import { quarantineAfter } from "./quarantine.ts"

/** The prefix of the metadata key in which a leader publishes its `Report`. */
export const deathsPrefix: string = ownKeys.deaths.key

/** How many processes have died in a row, and when the last one did, in milliseconds since 1970. */
export interface Deaths {
  readonly count: number
  readonly at: number
}

/** What a leader leaves behind for its successor, in its metadata or in a store. */
export interface Report extends Deaths {
  /** Whether the work is in progress, so that the death of this leader would count. */
  readonly isBusy: boolean
}

const none: Deaths = { count: 0, at: 0 }

/** The most dead processes that a tally remembers, in case they come back. */
const maxCounted = 8

/** Deaths of two jobs are those of one process if they were noticed within this many milliseconds. */
const sameMoment = 1_000

/** Returns the text of a report. Stores keep it, so its form must never change. */
export const writeReport = ({ at, count, isBusy }: Report): string =>
  `${count} ${Math.floor(at)} ${isBusy ? "busy" : "wait"}`

/** Returns `undefined` if the text isn't a report. */
export const readReport = (text = ""): Report | undefined => {
  const parts = ownKeys.deaths.value.exec(text)
  return parts === null ? undefined : { count: Number(parts[1]), at: Number(parts[2]), isBusy: parts[3] === "busy" }
}

/** Returns the deaths after the author of a report has died. */
export const afterDeath = ({ at, count, isBusy }: Report, now: number): Deaths =>
  isBusy ? { count: count + 1, at: now } : { count, at }

/** What an event says about another member. */
export interface Sighting {
  /** The ID of the member's process. */
  readonly instance: string
  /** A member is `lost` if it went down by itself, and `gone` if it has left or was disconnected on purpose. */
  readonly state: "present" | "gone" | "lost"
  /** Whether the member's metadata says that it is the leader. */
  readonly runs: boolean
  readonly report: Report | undefined
}

/** The deaths of one job, as one candidate knows them. */
export class Tally {
  #deaths = none
  /** Whether the only death is that of a leader without a report, which may have been idle. */
  #isAssumed = false
  /** The last report of each other member that is leading, by its instance. */
  readonly #leaders = new Map<string, Report | undefined>()
  /** The instances whose deaths this node has counted itself, oldest first. */
  #counted: ReadonlyArray<string> = []
  #hasMetLeader = false

  get deaths(): Deaths {
    return this.#deaths
  }

  /** Whether another member is the leader, as far as the events have shown. */
  get seesLeader(): boolean {
    return this.#leaders.size > 0
  }

  /** Whether this node has ever seen another leader. If not, only a store can know of earlier deaths. */
  get hasMetLeader(): boolean {
    return this.#hasMetLeader
  }

  /** Notes an event. `leads` says whether this node is the leader, which goes by its own count. */
  onSighting({ instance, report, runs, state }: Sighting, leads: boolean, now: number): void {
    if (state === "present" && this.#counted.includes(instance)) this.#onReturn(instance)
    if (state === "present" && runs) {
      this.#hasMetLeader = true
      this.#leaders.set(instance, report)
      return
    }
    const last = report ?? this.#leaders.get(instance)
    if (!this.#leaders.delete(instance) || leads) return
    const isLost = state === "lost" && runs
    const before = last ?? { ...none, isBusy: true }
    this.#deaths = isLost ? afterDeath(before, now) : { count: before.count, at: before.at }
    this.#isAssumed = last === undefined
    if (before.count === 0) this.#counted = []
    if (isLost && before.isBusy) this.#counted = [...this.#counted, instance].slice(-maxCounted)
  }

  /** Takes back the death of a process that was only paused or cut off. */
  #onReturn(instance: string): void {
    this.#counted = this.#counted.filter((each) => each !== instance)
    this.#deaths = { ...this.#deaths, count: Math.max(0, this.#deaths.count - 1) }
  }

  /** Adopts deaths that this node hasn't seen, unless it knows of more. */
  raise(deaths: Deaths): void {
    if (deaths.count <= this.#deaths.count) return
    this.#deaths = deaths
    this.#isAssumed = false
  }

  /** Moves the last death to a later time. */
  postpone(at: number): void {
    this.#deaths = { ...this.#deaths, at }
  }

  /** Takes back an assumed death if the next run only fell due after it, because that leader was idle. */
  onNextRun(due: number): void {
    if (this.#isAssumed && due > this.#deaths.at) this.clear()
  }

  clear(): void {
    this.#deaths = none
    this.#counted = []
  }

  /** Whether both jobs are paused after the same death, so that they would start together, and die together again. */
  isPausedWith({ deaths }: Tally): boolean {
    return Math.min(deaths.count, this.#deaths.count) >= 2 && Math.abs(deaths.at - this.#deaths.at) < sameMoment
  }

  /**
   * Returns when the work may start. `jitter` is between 0 and 1, and lengthens the pause by up to half. A death that lies in the
   * future comes from a wrong clock, and is moved to the present.
   */
  pausedUntil(isLast: boolean, jitter: number, now: number): number {
    const { at, count } = this.#deaths
    this.#deaths = { count, at: Math.min(at, now) }
    return this.#deaths.at + quarantineAfter(count, isLast) * (1 + jitter / 2)
  }

  /** Returns what this node has to publish as the leader. An assumed death only matters once the work has started again. */
  report(isBusy: boolean): Report | undefined {
    return this.#deaths.count === 0 || this.#isAssumed ? undefined : { ...this.#deaths, isBusy }
  }

  /** Notes that the work is starting again, which makes an assumed death final. */
  onAttempt(): void {
    this.#isAssumed = false
  }
}
