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
   * Resolves when your node is no longer a candidate. If the job fails, your node withdraws, and the promise rejects
   * with the job's error. If it fails after its signal has aborted, gc logs the error instead, unless it is an
   * `AbortError`. Once one `run()` has settled, further calls reject with `Left`, so call `cluster.leader()` again.
   */
  run(job: (context: { readonly signal: AbortSignal }) => unknown): Promise<void>
}

/** The options for `schedule()`. */
export interface ScheduleOptions extends LeaderOptions {
  /** When to run, as a cron expression such as `"0 3 * * *"`. You can add a field for seconds at the front. */
  readonly cron: string
  /**
   * Returns the `due` time of the most recent run, or `undefined` or `null` if there hasn't been one. Read it from
   * storage that all nodes share. Without it, the candidates remember the last run themselves, and skip the runs that
   * fall due while all of them are down.
   *
   * gc calls `lastRun` before each run, and retries it if it throws or takes more than 30 seconds. After a minute without
   * a result, another candidate takes over, if there is one. If `lastRun` returns something that isn't a time, gc logs
   * an error, and your node withdraws for 1 to 30 seconds.
   */
  readonly lastRun?:
    | (() => Date | number | null | undefined | PromiseLike<Date | number | null | undefined>)
    | undefined
  /** The time zone in which `cron` is interpreted, such as `"Europe/Berlin"`. Default: the machine's time zone. */
  readonly timeZone?: string | undefined
  /** How late a run may start. Runs that are later than this are skipped, with a warning. Default: 1 day. */
  readonly catchUp?: string | number | undefined
  /**
   * Which runs to do if several are overdue: `"all"` does each of them in order, and `"latest"` only the newest.
   * Default: `"all"`.
   */
  readonly missed?: "all" | "latest" | undefined
}

/** Another name for `ScheduleOptions`. */
export type AnyScheduleOptions = ScheduleOptions
