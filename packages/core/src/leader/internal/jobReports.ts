/** What a node reports about its jobs. `Observer` exports these types. */

/**
 * Work that waits before its next attempt, because processes went down while they were running it.
 *
 * @category models
 * @since 0.5.0
 */
export interface PausedWork {
  /** What the work is, such as `job`, `schedule`, `message` or `singleton`. */
  readonly kind: string
  readonly name: string
  /** How many processes in a row have gone down during the work. */
  readonly deaths: number
  /** When the work is tried again, in milliseconds since 1970 by the node's clock. */
  readonly until: number
}

/**
 * A job that nobody is running, as far as a node can see.
 *
 * @category models
 * @since 0.6.0
 */
export interface LeaderlessJob {
  readonly name: string
  /** Since when the job has had no leader, or no candidate, in milliseconds since 1970 by the node's clock. */
  readonly since: number
  /** Whether that is a problem: the last candidate has crashed, or a minute has passed, and no node seems to be replacing it. */
  readonly isOverdue: boolean
  /** The name of the last candidate. It is missing if the job still has candidates. */
  readonly lastCandidate?: string
  /**
   * Only present if that candidate has left gracefully, as it does when a deploy removes the job. It is the time by which the
   * members forget the job.
   *
   * @since 0.8.0
   */
  readonly expiresAt?: number
}

/**
 * The state of a schedule, as its leader reports it. Times are in milliseconds since 1970, by the leader's clock.
 *
 * @category models
 * @since 0.1.0
 */
export interface ScheduleStatus {
  readonly name: string
  readonly leader: string
  readonly cron: string
  readonly timeZone: string
  /** Whether the leader is waiting for the next run, working on it, or reading `lastRun`. */
  readonly state: "waiting" | "running" | "reading"
  /** The time at which the leader entered that state. */
  readonly since: number
  /** The `due` time of the last run, if the leader knows of one. */
  readonly last?: number
  /** Whether `lastRun` has returned that time. It doesn't if the run failed before storing it. */
  readonly isStored: boolean
  /** Present if the last run has failed. */
  readonly hasFailed?: boolean
  /** The `due` time of the run that the leader is waiting for or working on, once it knows. */
  readonly next?: number
}
