/**
 * The failures of jobs that the server has seen. The members forget a failure when its node leaves, and the failed run of a schedule
 * when all of them restart. Neither means that the job works, so a failure stays a problem here for as long as it would have on a
 * node that kept running: a minute, or until a run of the schedule succeeds.
 */
import type { JobStatus } from "@gc/core/Observer"
import type { Expires } from "./reports.ts"
import type { Schedule } from "./update.ts"

export type Failure = NonNullable<JobStatus["failure"]>

/** The milliseconds for which a node reports a failure, unless it is the failed run of a schedule. */
export const failingFor = 60_000

/** The run of a schedule that has failed last. */
interface FailedRun {
  readonly failure: Failure
  /** The version with which it has failed, if that is known. */
  readonly version: string | undefined
  /** A leader that reports a later run than this, and no failure, has had a success. */
  lastBefore: number
}

/** What the server has seen of the failures of one job. Times are milliseconds since 1970. */
export class Failures {
  #latest: Failure
  /** The time at which the latest failure stops being a problem. */
  #expiresAt = 0
  #run: FailedRun | undefined

  constructor(first: Failure, now: number) {
    this.#latest = first
    this.#begin(first, now)
  }

  get failedAt(): number | undefined {
    return this.#latest.at
  }

  #begin(failure: Failure, now: number): void {
    this.#latest = failure
    this.#expiresAt = Math.min(failure.at ?? now, now) + failingFor
  }

  /** Handles a failure that the members report. `version` is that of the node that runs the job, or is the next to. */
  onReported(failure: Failure, version: string | undefined, schedule: Schedule | undefined, now: number): void {
    if (failure.at === undefined || failure.at > (this.#latest.at ?? 0)) this.#begin(failure, now)
    const { due, versions } = failure
    if (due === undefined) return
    if (this.#run === undefined || this.#run.failure.at !== failure.at)
      this.#run = { failure, version: versions?.failed ?? version, lastBefore: due - 1 }
    // An app may store a run before that fails, and a new leader then reports it as its last one.
    if (schedule?.hasFailed && schedule.isStored) this.#run.lastBefore = schedule.last ?? due
  }

  /** Handles what the leader says about a schedule whose failure no member reports. */
  onProgress({ hasFailed, last = -Infinity }: Schedule): void {
    if (this.#run === undefined || hasFailed || last <= this.#run.lastBefore) return
    this.#run = undefined
    this.#expiresAt = 0
  }

  /**
   * Returns the failure that is still a problem, although no member reports it. Unless the job is still scheduled, that only lasts
   * for a minute.
   */
  remembered(isScheduled: boolean, current: string | undefined, expires: Expires): Failure | undefined {
    const isRecent = !expires(this.#expiresAt)
    if (this.#run === undefined || !(isScheduled || isRecent)) return isRecent ? this.#latest : undefined
    const { failure, version: failed } = this.#run
    const { versions: _, ...run } = failure
    const hasChanged = failed !== undefined && current !== undefined && failed !== current
    return hasChanged ? { ...run, versions: { failed, current } } : run
  }
}
