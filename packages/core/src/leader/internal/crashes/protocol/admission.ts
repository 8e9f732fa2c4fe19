/** Decides when a job may start after deaths, and which candidate makes that attempt. `../crashGuard.ts` explains the rule. */
import { rankWhileStopping } from "../../../protocol/election.ts"
import { endOfQuarantine, released, type Tally } from "./deaths.ts"
import { Departures, type Process, youngestOf } from "./deploys.ts"
import { lastWaitsUntil } from "./quarantine.ts"

/** Another candidate for the job. */
export interface Rival extends Process {
  readonly isAlive: boolean
  /** Whether it says that it is the leader. */
  readonly runs: boolean
  /** Its place in the line of candidates, which is normally the time at which it joined that line. */
  readonly since: number
}

/** A time in milliseconds since 1970, and whether the decision about it has ended the quarantine because of a deploy. */
export interface Decision {
  readonly at: number
  readonly hasReleased: boolean
}

export class Admission {
  readonly departures: Departures
  readonly #name: string
  readonly #self: Process
  readonly #tally: Tally
  readonly #tallies: () => ReadonlyArray<Tally>

  /** `tallies` returns those of all jobs of this node, including this one. */
  constructor(name: string, self: Process, tally: Tally, tallies: () => ReadonlyArray<Tally>) {
    this.departures = new Departures(self)
    this.#name = name
    this.#self = self
    this.#tally = tally
    this.#tallies = tallies
  }

  /** Whether the work may start whoever the other candidates are. */
  isFree(now: number): boolean {
    return this.#tally.deaths.count === 0 && this.#lastWaitsUntil(now) <= now
  }

  /** Decides when the work may start. */
  start(rivals: ReadonlyArray<Rival>, now: number): Decision {
    const tally = this.#tally
    // A death that lies in the future comes from a wrong clock.
    tally.moveTo(Math.min(tally.deaths.at, now))
    const earlyAt = this.#earlyAttemptAt(rivals)
    const lastUntil = rivals.length > 0 ? -Infinity : this.#lastWaitsUntil(now)
    // The quarantine stays while this node waits for another, because that one may bring the fix.
    const hasReleased = Math.max(earlyAt, lastUntil) <= now && endOfQuarantine(this.#name, tally.deaths) > now
    if (hasReleased) tally.moveTo(released)
    return { at: Math.max(Math.min(endOfQuarantine(this.#name, tally.deaths), earlyAt), lastUntil), hasReleased }
  }

  /**
   * Lets the youngest candidate take over work that is in quarantine. If this node, which has been a candidate `since` that time, is
   * ahead of the youngest, this decides on a time that puts it behind. A leader is `waiting` if its work is due, and none is in progress.
   */
  makeWay(
    role: "follower" | "leader" | "waiting",
    since: number,
    rivals: ReadonlyArray<Rival>,
    now: number
  ): Decision | undefined {
    const tally = this.#tally
    // A candidate learns the count, and how far a schedule has got, from a leader that is waiting. Nobody makes way before that.
    const waiting = role === "waiting" ? [tally.deaths] : tally.waitingLeaders
    if (!waiting.some((deaths) => endOfQuarantine(this.#name, deaths) > now)) return undefined
    const youngest = youngestOf(
      this.#self,
      rivals.filter(({ isAlive }) => isAlive)
    )
    // The entry of a leader or of a stopping node can have a rank instead of a time.
    if (youngest === undefined || youngest.runs || youngest.since === rankWhileStopping || youngest.since < since)
      return undefined
    // The youngest may not have seen the deploy.
    const hasReleased = role !== "follower" && this.#earlyAttemptAt(rivals) < Infinity
    if (hasReleased) tally.moveTo(released)
    return { at: Math.max(now, youngest.since + 1), hasReleased }
  }

  #earlyAttemptAt(rivals: ReadonlyArray<Rival>): number {
    return this.departures.earlyAttemptAt(Math.max(...this.#tallies().map(({ deaths }) => deaths.at)), rivals)
  }

  /** While other work is crashing the servers, the last one also holds back work that hasn't ended a process yet. */
  #lastWaitsUntil(now: number): number {
    const { backAt, latest } = this.departures
    if (latest === undefined) return lastWaitsUntil(this.#tally.deaths, backAt)
    return Math.max(
      ...this.#tallies().map(({ deaths }) => (deaths.at > now ? -Infinity : lastWaitsUntil(deaths, backAt)))
    )
  }
}
