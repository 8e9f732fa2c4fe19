/// <reference types="node" preserve="true" />
/** The types for leaders and schedules, for apps that use promises and events. */
import type { EventEmitter } from "node:events"

/** The options for `leader()`. */
export interface LeaderOptions {
  /** How many candidates, including your node, must be present before one of them becomes the leader. Default: 1. */
  readonly minMembers?: number | undefined
  /**
   * How long a new node looks for other candidates before it can become the leader, such as `"5 seconds"`. Default: 3
   * seconds.
   */
  readonly settle?: string | number | undefined
  /**
   * How long your node waits for its job to stop when it leaves. It stays the leader until then, so that the job doesn't
   * run on two nodes at once. Default: the node's `drainTimeout`.
   */
  readonly stopTimeout?: string | number | undefined
}

/** A handle for a job that your node is a candidate for. Call `end()` to withdraw from it. */
export interface Job extends AsyncDisposable {
  /**
   * Withdraws your node from the job, so that another member can take over. If the job or a run is in progress, its
   * signal aborts, and the promise waits until it has stopped. A leader also emits a last `change` with `false`.
   *
   * Don't await it inside the job or a run. The two would wait for each other, and no other node could take over.
   */
  end(): Promise<void>
}

/**
 * A handle for a leader election in which your node is a candidate. It emits `change` with the new value whenever
 * `isSelf` changes. When your node withdraws or leaves, gc calls your listener before it hands the job over, but doesn't
 * wait for a promise that the listener returns. Use `run()` for work that takes time to stop.
 */
export interface Leader
  extends
    Job,
    EventEmitter<{
      /** The value of `isSelf` has changed. */
      change: [isSelf: boolean]
    }> {
  /**
   * Whether your node is the leader. Check this right before each piece of work. After your process has been paused, it
   * stays `false` until the other members have confirmed that none of them has taken over.
   */
  readonly isSelf: boolean
  /**
   * Resolves to `isSelf` as soon as the answer is known. It waits during the `settle` time, and after a pause it waits
   * for the other members to confirm.
   */
  check(): Promise<boolean>
  /**
   * Calls `job` each time your node becomes the leader, and aborts its signal when your node stops being the leader.
   * `end()` and `leave()` wait for the job's promise before another member takes over: `end()` for as long as that
   * takes, and `leave()` for at most `stopTimeout`. Clean up inside the job, because gc doesn't wait for a listener of
   * the signal. If the job returns early, your node stays the leader, and nobody starts the job again until that changes.
   *
   * If the job throws, gc logs the error, and your node withdraws so that another member takes over. It becomes a candidate
   * again after 1 to 30 seconds. If the job fails after its signal has aborted, gc only logs the error, unless it is an
   * `AbortError`. After leaders have gone down during the job, it only starts after
   * [a quarantine](https://github.com/gc-cluster/gc/blob/main/docs/concepts.md#your-work-crashes-its-process).
   *
   * Resolves after `end()`, or when your node has left. Further calls then reject with `Left`.
   */
  run(job: (context: { readonly signal: AbortSignal }) => unknown): Promise<void>
}

/**
 * Storage that all nodes share, in which gc keeps how far a schedule has got. Keys and values are strings. Both methods can be
 * async, so a Redis client fits as it is.
 */
export interface ScheduleStore {
  /** Returns the value of a key, or `undefined` or `null` if there is none. */
  get(key: string): string | null | undefined | PromiseLike<string | null | undefined>
  set(key: string, value: string): unknown
}

/** The options for `schedule()`. */
export interface ScheduleOptions extends LeaderOptions {
  /** When to run, as a cron expression such as `"0 3 * * *"`. You can add a field for seconds at the front. */
  readonly cron: string
  /**
   * Where gc stores the time of each successful run, so that it can catch up after an outage. Without this or `lastRun`, the
   * candidates remember the last run themselves, and skip the runs that fall due while all of them are down.
   *
   * The keys are the same as in an Effect app: `gc/schedule/CLUSTER/NAME` has the last run, `gc/cron/CLUSTER/NAME` has the
   * expression, and `gc/deaths/CLUSTER/NAME` counts the processes that went down during a run. If a method throws, gc logs the error
   * and tries again. No run starts while the store can't be read.
   */
  readonly store?: ScheduleStore | undefined
  /**
   * Returns the `due` time that your own `run` function has stored last, or `undefined` or `null` if there is none. Use it in place
   * of `store` if you write that time in the same transaction as the result. Until it returns a time, the schedule counts from now.
   *
   * gc calls `lastRun` before each run, and retries it if it throws or takes more than 30 seconds. After a minute without
   * a result, another candidate takes over, if there is one. If `lastRun` returns something that isn't a time, gc logs
   * an error, and your node withdraws for 1 to 30 seconds.
   */
  readonly lastRun?:
    | (() => Date | number | null | undefined | PromiseLike<Date | number | null | undefined>)
    | undefined
  /** The time zone in which `cron` is interpreted, such as `"Europe/Berlin"`. Default: `"UTC"`. */
  readonly timeZone?: string | undefined
  /**
   * How late a run may start. Runs that are later than this are skipped, with a warning. Default: 1 day, or until the next run is
   * due if that is longer.
   */
  readonly catchUp?: string | number | undefined
  /**
   * Which runs to do if several are overdue: `"all"` does each of them in order, and `"latest"` only the newest.
   * Default: `"all"`.
   */
  readonly missed?: "all" | "latest" | undefined
}

/** Another name for `ScheduleOptions`. */
export type AnyScheduleOptions = ScheduleOptions
