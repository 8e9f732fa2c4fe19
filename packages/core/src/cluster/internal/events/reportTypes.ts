/** What a node reports about itself. Nodes write these types and observers read them, so `Observer` exports them. */

/**
 * The calls of one name on one node, counted since the node started.
 *
 * @category models
 * @since 0.2.0
 */
export interface CallCounts {
  /** `call.NAME` for `@gc/node`, `rpc.NAME` for `@gc/rpc`, or `other` for all names beyond the first 128. */
  readonly name: string
  /** Whether the node serves the name at present. */
  readonly isServed: boolean
  readonly answered: number
  /** Calls whose handler threw or died, or whose answer couldn't be sent. */
  readonly failed: number
  /** Calls that the caller stopped waiting for, usually because of a timeout. */
  readonly cancelled: number
  /** Calls that this node made, and that reached no handler. */
  readonly unserved: number
  /**
   * Calls that this node made to a key of a registry that nobody held. It is missing if there were none.
   *
   * @since 0.7.0
   */
  readonly notHeld?: number
  /** The number of calls in progress. */
  readonly running: number
  /** The milliseconds that handlers took until their answer, or until the first item of a stream. Beyond 1,000 calls a second, it is estimated from a sample. */
  readonly time: number
}

/**
 * The messages of one set of topics on one node, as the `gc_topic_*` metrics count them.
 *
 * @category models
 * @since 0.2.0
 */
export interface TopicCounts {
  readonly name: string
  readonly published: number
  readonly received: number
  readonly dropped: number
  readonly overflowed: number
  /** Messages that failed the schema of a subscription. */
  readonly invalid: number
  readonly gaps: number
  readonly subscriptions: number
  readonly queuedBytes: number
}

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
}

/**
 * What the node that you are watching has done since it started. To get rates, subtract the previous event. Times are
 * in milliseconds.
 *
 * @category models
 * @since 0.2.0
 */
export interface Activity {
  readonly _tag: "Activity"
  /** The time of the report by the node's monotonic clock. Only use it for differences. */
  readonly at: number
  readonly hostname: string
  readonly pid: number
  /** The file name of the main script, without its folder or arguments. It is empty if there is no script. */
  readonly script: string
  /** Such as `node 24.1.0`. */
  readonly runtime: string
  /** The resident memory in bytes, or 0 if it is unknown. */
  readonly memory: number
  /** How long the event loop has been busy. It is missing if the runtime doesn't measure that. */
  readonly busyTime?: number
  /** How long the event loop has been blocked, as in `gc_stalled_seconds_total`. */
  readonly stalledTime: number
  readonly calls: ReadonlyArray<CallCounts>
  /** Only the first 129 sets of topics are listed. */
  readonly topics: ReadonlyArray<TopicCounts>
  /** What each cache has done, as the `gc_cache_*` metrics count it. It is missing if the node has opened no cache. */
  readonly caches?: ReadonlyArray<{
    readonly name: string
    readonly hits: number
    readonly misses: number
    /** The lookups that have returned a value. Nodes of 0.6.0 leave out this count and the following ones. */
    readonly lookups?: number
    readonly failedLookups?: number
    /** The writes that are waiting for other nodes to forget their keys. */
    readonly waitingWrites?: number
  }>
  /**
   * All other messages that the node has discarded, by the `messages_*` event of `gc_events_total` that counts them.
   * `channel` is that of the latest one.
   */
  readonly discarded: ReadonlyArray<{ readonly cause: string; readonly channel: string; readonly count: number }>
  /** The jobs that have failed here in the last minute, and the schedules that it leads whose last run has failed. */
  readonly failingJobs: ReadonlyArray<string>
  /** The time of the last error of each failing job, in milliseconds since 1970. It is missing if there is none. */
  readonly jobFailures?: ReadonlyArray<{ readonly name: string; readonly at: number }>
  /** The jobs of the whole cluster that have no leader, even if they have lost all their candidates. It is missing if there is none. */
  readonly leaderlessJobs?: ReadonlyArray<LeaderlessJob>
  /** The work that is paused on this node. It is missing if there is none. */
  readonly pausedWork?: ReadonlyArray<PausedWork>
  /** The names of members that a second running node has tried to join with in the last 10 seconds. */
  readonly contested: ReadonlyArray<string>
  /**
   * The faults that keep recurring, as this node sees them. `cause` is the reason `keeps_restarting`,
   * `link_keeps_breaking` or `unreached` if `about` is another node, or `source_failed` if it is a discovery source.
   * The first two have a `count` for the last ten minutes. If a source can read its registry but can't list the node
   * there, `detail` has the error.
   */
  readonly faults: ReadonlyArray<{
    readonly cause: string
    readonly about: string
    readonly count?: number
    readonly detail?: string
  }>
}

export type CacheCounts = NonNullable<Activity["caches"]>[number]

export type Fault = Activity["faults"][number]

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
