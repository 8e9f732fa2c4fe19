import type { JobStatus } from "@gc/core/Observer"
import type { Job } from "./update.ts"

/** A job has no leader while it starts or moves, so that only becomes a problem after this many milliseconds. */
const handoverTime = 60_000

/** A node withdraws from its jobs before it leaves. This is the most milliseconds that may lie between the two. */
const leavingTime = 60_000

/** For how many milliseconds a job stays on the page after its candidates have crashed, even if they seem replaced. */
const crashedFor = 600_000

/** The maximum number of jobs that are remembered, although they have no candidates. */
const maxVanished = 1_024

/** What has become of a node. One that has `left` only counts as `missing` if discovery keeps listing it. */
export type Fate = "member" | "down" | "missing" | "left" | "forgotten"

/** A job whose last candidates have gone. */
interface Vanished {
  readonly since: number
  readonly candidates: ReadonlyArray<string>
  readonly hasCrashed: boolean
}

/**
 * Finds the jobs that lack a leader. A job only exists in the metadata of its candidates, so without this memory, it
 * would disappear together with the last of them.
 */
export class Jobs {
  #running: ReadonlyArray<JobStatus> = []
  #leaderlessSince: ReadonlyMap<string, number> = new Map()
  readonly #vanished = new Map<string, Vanished>()
  /** The jobs that had vanished when the server last stopped watching. */
  readonly #setAside = new Map<string, Vanished>()

  /** Sets the vanished jobs aside when the server stops watching, and forgets what will be outdated when it resumes. */
  pause(): void {
    this.recall()
    for (const [name, job] of this.#vanished) this.#setAside.set(name, job)
    this.#vanished.clear()
    this.#running = []
    this.#leaderlessSince = new Map()
  }

  /** Brings back the jobs that were set aside. Call it once it is known again what has become of their candidates. */
  recall(): void {
    for (const [name, job] of this.#setAside) {
      if (!this.#vanished.has(name) && this.#vanished.size < maxVanished) this.#vanished.set(name, job)
    }
    this.#setAside.clear()
  }

  /** Returns the jobs to show. `expires` says whether a time has come, and asks for another call if it hasn't. */
  current(
    running: ReadonlyArray<JobStatus>,
    fateOf: (node: string) => Fate,
    at: number,
    expires: (time: number) => boolean
  ): ReadonlyArray<readonly [name: string, job: Job]> {
    const names = new Set(running.map(({ name }) => name))
    for (const name of names) this.#vanished.delete(name)
    for (const { leaders, name, waiting } of this.#running) {
      if (names.has(name) || this.#vanished.size >= maxVanished) continue
      const candidates = [...leaders, ...waiting]
      const hasCrashed = candidates.some((node) => fateOf(node) === "down")
      this.#vanished.set(name, { since: this.#leaderlessSince.get(name) ?? at, candidates, hasCrashed })
    }
    this.#running = running
    this.#leaderlessSince = new Map(
      running.flatMap(({ leaders, name }) =>
        leaders.length > 0 ? [] : [[name, this.#leaderlessSince.get(name) ?? at]]
      )
    )
    const jobs = running.map(({ leaders, name, waiting }): readonly [string, Job] => {
      const since = this.#leaderlessSince.get(name)
      const isOverdue = since !== undefined && expires(since + handoverTime)
      return [name, { leaders, candidates: waiting, ...(isOverdue && { leaderless: { since, lost: [] } }) }]
    })
    return [...jobs, ...this.#abandoned(fateOf, expires)]
  }

  /** The jobs whose candidates are missing. Those that an app has ended on purpose are forgotten. */
  #abandoned(fateOf: (node: string) => Fate, expires: (time: number) => boolean): Array<readonly [string, Job]> {
    const abandoned: Array<readonly [string, Job]> = []
    for (const [name, { candidates, hasCrashed, since }] of this.#vanished) {
      const fates = candidates.map(fateOf)
      const isBack = fates.every((fate) => fate === "member")
      const isAbandoned = hasCrashed
        ? !isBack && (fates.includes("down") || fates.includes("missing") || !expires(since + crashedFor))
        : fates.includes("missing")
      if (isAbandoned) abandoned.push([name, { leaders: [], candidates: [], leaderless: { since, lost: candidates } }])
      else if (hasCrashed || (!fates.includes("left") && expires(since + leavingTime))) this.#vanished.delete(name)
    }
    return abandoned
  }
}
