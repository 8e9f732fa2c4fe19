/** Counts the processes that have died in a row during a job. `../crashGuard.ts` explains the rule. */
import { deathsEntry } from "../../../protocol/entryKinds.ts"
import { countAtStake } from "./deploys.ts"
import { type Deaths, quarantineOf } from "./quarantine.ts"

/** The prefix of the metadata key in which a leader publishes its `Report`. */
export const deathsPrefix: string = deathsEntry.key

/** What a leader leaves behind for its successor, in its metadata or in a store. */
export interface Report extends Deaths {
  /** Whether the work is in progress, so that the death of this leader would count. */
  readonly isBusy: boolean
}

const none: Deaths = { count: 0, at: 0 }

/** The most dead processes that a tally remembers, in case they come back. */
const maxCounted = 8

/** The time in a report that says that a deploy has ended the quarantine. */
export const released = 0

/** Returns the text of a report. Stores keep it, so its form must never change. */
export const writeReport = ({ at, count, isBusy }: Report): string =>
  `${count} ${Math.floor(at)} ${isBusy ? "busy" : "wait"}`

/** Returns `undefined` if the text isn't a report. */
export const readReport = (text = ""): Report | undefined => {
  const parts = deathsEntry.value.exec(text)
  return parts === null ? undefined : { count: Number(parts[1]), at: Number(parts[2]), isBusy: parts[3] === "busy" }
}

/** Returns the deaths after the author of a report has died. */
export const afterDeath = ({ at, count, isBusy }: Report, now: number): Deaths =>
  isBusy ? { count: count + 1, at: now } : { count, at }

/** Returns the end of the quarantine of the job with this name. */
export const endOfQuarantine = (name: string, { at, count }: Deaths): number =>
  count < 2 || at === released ? -Infinity : at + quarantineOf(name, count)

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
  /** Whether this node has known the work without any deaths, so that it is older than the first of them. */
  #isVeteran = false

  get deaths(): Deaths {
    return this.#deaths
  }

  /** Whether another member is the leader, as far as the events have shown. */
  get seesLeader(): boolean {
    return this.#leaders.size > 0
  }

  /** The reports of the other leaders that aren't working. */
  get waitingLeaders(): ReadonlyArray<Report> {
    return [...this.#leaders.values()].flatMap((report) => (report?.isBusy === false ? [report] : []))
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
      if (report === undefined) this.#isVeteran = true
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

  /** Counts the death of this process. That is a crash for certain, so a veteran's counts too. */
  onOwnDeath(now: number): void {
    const { at, count } = this.#deaths
    this.#deaths = { count: countAtStake(count, false, at === released) + 1, at: now }
    this.#isAssumed = false
  }

  /** Moves the last death to another time. */
  moveTo(at: number): void {
    this.#deaths = { ...this.#deaths, at }
  }

  /** Takes back an assumed death if the next run only fell due after it, because that leader was idle. */
  onNextRun(due: number): void {
    if (this.#isAssumed && due > this.#deaths.at) this.clear()
  }

  clear(): void {
    this.#deaths = none
    this.#counted = []
    this.#isVeteran = true
  }

  /** Returns what this node has to publish as the leader. An assumed death only matters once the work is due again. */
  report(isBusy: boolean): Report | undefined {
    const { at, count } = this.#deaths
    if (count === 0 || this.#isAssumed) return undefined
    return { count: isBusy ? countAtStake(count, this.#isVeteran, at === released) : count, at, isBusy }
  }

  /** Notes that the work is due on this node, which makes an assumed death final. */
  onDue(): void {
    this.#isAssumed = false
    if (this.#deaths.count === 0) this.#isVeteran = true
  }
}
