/** What a node reports about itself. Nodes write these types and observers read them, so `Observer` exports them. */
import type { CallCounts } from "../../../calls/internal/callCounts.ts"
import type { LeaderlessJob, PausedWork } from "../../../leader/internal/jobReports.ts"
import type { TopicCounts } from "../../../topics/internal/topicCounts.ts"

export type * from "../../../calls/internal/callCounts.ts"
export type * from "../../../leader/internal/jobReports.ts"
export type * from "../../../topics/internal/topicCounts.ts"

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
    /** The lookups that have returned a value. */
    readonly lookups: number
    readonly failedLookups: number
    /** The writes that are waiting for other nodes to forget their keys. */
    readonly waitingWrites: number
  }>
  /**
   * The figures that each `Extension` reports. It is missing if there is none.
   *
   * @since 0.7.0
   */
  readonly extensions?: ReadonlyArray<{ readonly name: string; readonly counts: Readonly<Record<string, number>> }>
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
