/**
 * Runs a job on one member at a time. That member is the leader, and is whichever one has been a candidate the longest.
 *
 * There is one leader, unless the network splits or a leader resumes after a long pause. The reference has the
 * [rules for elections and schedules](https://github.com/gc-cluster/gc/blob/main/docs/reference/leaders.md), and the
 * [syntax of cron expressions](https://github.com/gc-cluster/gc/blob/main/docs/reference/cron.md).
 *
 * @since 0.1.0
 */
import type * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import type * as Scope from "effect/Scope"
import type * as Stream from "effect/Stream"
import type { Cluster } from "../cluster/Cluster.ts"
import type { OptionInvalid } from "../errors/ClusterError.ts"
import { keepSchedule } from "./internal/keepSchedule.ts"
import { participate } from "./internal/participate.ts"
import { afterDiscovery } from "../cluster/internal/layers.ts"
import { spread } from "../safeguards/internal/foreign.ts"
import { expectUnwrapped } from "../errors/internal/knownOptions.ts"

/**
 * Controls when a node may become the leader, and how it hands over.
 *
 * @category models
 * @since 0.1.0
 */
export interface Options {
  // options of "./internal/options.ts", written by "npm run generate"
  /** How many candidates there must be, counting your own node, before the job starts. Default: 1. */
  readonly minMembers?: number | undefined
  /**
   * How long a new node looks for other candidates before it starts the job. The wait ends early if another node is
   * already running the job. Before a node becomes the first leader, it also connects to the members that it has heard
   * of, and checks with each that it knows about all candidates. That can take longer if the network is slow, the
   * cluster is busy or a member is paused. Default: 3 seconds.
   */
  readonly settle?: Duration.Input | undefined
  /**
   * How long a node that is leaving waits for its job to stop. It stays the leader until then, so that the job doesn't
   * run on two nodes at once. Default: the node's `drainTimeout`.
   */
  readonly stopTimeout?: Duration.Input | undefined
}

/**
 * A handle that tells you whether your node is the leader.
 *
 * @category models
 * @since 0.1.0
 */
export interface Leader {
  /**
   * Checks whether your node is the leader, and waits if that isn't known yet. A new node waits for `settle`, and if it
   * would become the first leader, it also checks with every member that it knows about all candidates. After a
   * pause, a node waits until the members have answered, and after a long one also for `settle`.
   */
  readonly isSelf: Effect.Effect<boolean>
  /** Checks whether your node is the leader, without waiting. It returns `false` as long as the answer isn't known. */
  readonly isSelfUnsafe: () => boolean
  /**
   * A stream that emits whether your node is the leader, first for the present and then after every change. A pause
   * only causes a change if another member took over in the meantime. The stream ends when your node leaves.
   */
  readonly changes: Stream.Stream<boolean>
  /**
   * Runs a job whenever your node is the leader, and interrupts it when that ends, as {@link run} does. If the job fails,
   * gc logs the error, and your node withdraws for a while. That also interrupts the other jobs of this leader, and
   * waits up to `stopTimeout` for them.
   */
  readonly run: <A, E, R>(job: Effect.Effect<A, E, R>) => Effect.Effect<never, never, R>
}

/**
 * Makes your node a candidate for leader until the scope closes. The leader is chosen by the same rules as for
 * {@link run}. Closing the scope interrupts the jobs of `leader.run`, even those in fibers outside the scope, and waits
 * up to `stopTimeout` for them before another node takes over. It doesn't wait for a job that closes the scope itself.
 *
 * **When to use**
 *
 * Use `make` if something else triggers the work, and you need to check each time whether your node should do it.
 *
 * @category constructors
 * @since 0.1.0
 */
export const make = (
  name: string,
  options: Options = {}
): Effect.Effect<Leader, OptionInvalid, Cluster | Scope.Scope> =>
  Effect.map(participate(name, options), ({ changes, isSelf, isSelfUnsafe, run }) => ({
    isSelf,
    isSelfUnsafe,
    changes,
    run
  }))

/**
 * Runs a job on only one of the members that call `run` with the same name. The member that has been a candidate the
 * longest becomes the leader and runs the job.
 *
 * **Details**
 *
 * - When the leader leaves or is declared `Down`, the next candidate starts the job. That happens right away after a
 *   graceful shutdown or a crash, and after `downAfter` (6 seconds by default) if the leader just goes silent.
 * - A new member never takes the job away from the current leader, even if its clock is behind.
 * - If two members find that they are both running the job, the one that has been a candidate longer keeps it, and the
 *   job is interrupted on the other. After a partition, this happens as soon as they reconnect, which is at most 30
 *   seconds after the network is back.
 * - If your process was paused for longer than `suspectAfter` and another member has taken over, that member keeps the job.
 * - If nodes start and don't find each other within `settle`, each of them runs the job. In a cluster of three,
 *   `minMembers: 2` prevents a node from starting the job alone. A node that is already running the job carries on,
 *   even if it ends up alone.
 * - If the job succeeds, no other member starts it for as long as this effect keeps running.
 * - If the job fails, gc logs the error, and your node withdraws so that another member takes over. It becomes a candidate
 *   again after a second, and that delay doubles up to 30 seconds while the job keeps failing.
 * - The job is interrupted as soon as your node starts to leave. The node stays the leader until the job has stopped.
 *   `cluster.leave` waits for at most `stopTimeout`. If you interrupt this effect instead, as `Program.run` does on a
 *   signal, it waits for the job's finalizers however long they take, and logs a warning after `stopTimeout`.
 * - The name consists of 1 to 57 letters, digits, `_`, `.` or `-`, and each node can only use it for one job at a time.
 *   Every candidate gets a metadata entry whose key is `oldest.` followed by the name.
 *
 * **Gotchas**
 *
 * During a partition, each side elects its own leader. Two nodes can therefore run the job at once, from the moment
 * that the sides declare each other down until just after they reconnect. If that isn't acceptable, take a database
 * lock inside the job, or use a singleton from `@gc/effect-cluster`.
 *
 * If the job itself runs `cluster.leave`, fork that, because a leaving node waits for its jobs.
 *
 * **Example** (A worker that polls a mailbox)
 *
 * ```ts
 * const poll = Effect.repeat(Effect.log("polling the mailbox"), Schedule.spaced("1 minute"))
 * const worker = Leader.run("mailbox", poll, { minMembers: 2 })
 * ```
 *
 * @category combinators
 * @since 0.1.0
 */
export const run = <A, E, R>(
  name: string,
  job: Effect.Effect<A, E, R>,
  options: Options = {}
): Effect.Effect<never, OptionInvalid, R | Cluster> =>
  Effect.scoped(Effect.flatMap(participate(name, options), (leader) => leader.run(job)))

/**
 * The time at which the last run was due, as a `Date` or in milliseconds since 1970. Use `undefined` or `null` if there
 * hasn't been a run yet.
 *
 * @category models
 * @since 0.1.0
 */
export type LastRun = Date | number | null | undefined

/**
 * The options that every schedule accepts. {@link LayerScheduleOptions} adds where its last run is kept.
 *
 * @category models
 * @since 0.1.0
 */
export interface ScheduleOptions extends Options {
  /** When to run, as a cron expression such as `"0 3 * * *"`. You can add a sixth field at the front for seconds. */
  readonly cron: string
  /** The time zone for `cron`, such as `"Europe/Berlin"`. Default: `"UTC"`. */
  readonly timeZone?: string | undefined
  /**
   * How late a run may start. Runs that are overdue by more than this are skipped, and gc logs a warning. Default: 1
   * day, or until the next run is due if that is longer.
   */
  readonly catchUp?: Duration.Input | undefined
  /**
   * Which runs to do if several are overdue: `"all"` does each of them in order, and `"latest"` only the newest.
   * Default: `"all"`.
   */
  readonly missed?: "all" | "latest" | undefined
}

/**
 * Creates a layer that runs a job on one member at a time, by the rules of {@link run}.
 *
 * The layer first waits up to 3 seconds for the nodes from the first lookups. It only fails if an option is invalid, or if
 * your node already uses the name.
 *
 * **Example** (Polling a mailbox from one node)
 *
 * ```ts
 * const MailboxLive = Leader.layer("mailbox", Effect.repeat(Effect.log("polling"), Schedule.spaced("1 minute")))
 * ```
 *
 * @category layers
 * @since 0.2.0
 */
export const layer = <A, E, R>(
  name: string,
  job: Effect.Effect<A, E, R>,
  options: Options = {}
): Layer.Layer<never, OptionInvalid, Cluster | Exclude<R, Scope.Scope>> =>
  afterDiscovery(
    Layer.effectDiscard(
      Effect.flatMap(participate(name, options), (leader) =>
        Effect.forkScoped(leader.run(job), { startImmediately: true })
      )
    )
  ) as Layer.Layer<never, OptionInvalid, Cluster | Exclude<R, Scope.Scope>>

/**
 * The part of Effect's `KeyValueStore` that a schedule uses.
 *
 * @category models
 * @since 0.2.0
 */
export interface Store {
  readonly get: (key: string) => Effect.Effect<string | undefined, unknown>
  readonly set: (key: string, value: string) => Effect.Effect<void, unknown>
}

/**
 * The options that you can pass to {@link layerSchedule}.
 *
 * @category models
 * @since 0.2.0
 */
export type LayerScheduleOptions<R = never> = ScheduleOptions &
  (
    | {
        /**
         * Where gc stores the time of each successful run, such as `KeyValueStore.KeyValueStore`. All nodes should share
         * that store. The key is `gc/schedule/CLUSTER/NAME`, and the value is the ISO time at which the run was due.
         * `gc/cron/CLUSTER/NAME` has the expression, and `gc/deaths/CLUSTER/NAME` counts the processes that went down during a run.
         */
        readonly store?: Effect.Effect<Store, never, R> | undefined
        readonly lastRun?: undefined
      }
    | {
        /**
         * Reads the `due` time that your own `run` function has stored, somewhere that all nodes can reach. The leader calls it
         * before each run, and then works through the runs that are due after that time, in order.
         */
        readonly lastRun: Effect.Effect<LastRun, unknown, R>
        readonly store?: undefined
      }
  )

/**
 * Creates a layer that runs a job on the leader according to a cron schedule. If a run fails, gc logs the error and
 * continues with the next one.
 *
 * **Details**
 *
 * - Without `store` or `lastRun`, the candidates remember the last run themselves. Runs that fall due while all of them
 *   are down are then skipped.
 * - If `store` or `lastRun` fails, gc logs the error and tries again. The runs continue while a write is being retried, but none
 *   starts while the last run can't be read. After a minute of that, another candidate takes over, if there is one.
 * - If nothing is stored, the schedule counts from the moment that the layer starts. The same goes for a value in `store` that
 *   isn't an ISO time, which gc logs as an error.
 * - Each run has its own scope, and a root span with the name of the schedule.
 * - The layer starts and fails as {@link layer} does.
 *
 * **Gotchas**
 *
 * When your node leaves, a run in progress gets what is left of `drainTimeout`. If it takes longer, it is interrupted, and the next
 * leader repeats it even if you made it uninterruptible. During a partition, both sides may perform the same run. If only one attempt may count, pass `lastRun`, and store `due`
 * in the same transaction as the result.
 *
 * **Example** (Refreshing a cache every minute)
 *
 * ```ts
 * const RefreshLive = Leader.layerSchedule("refresh", { cron: "* * * * *" }, (due) => Effect.log(due))
 * ```
 *
 * @category layers
 * @since 0.2.0
 */
export const layerSchedule = <A, E, R, R2 = never>(
  name: string,
  options: LayerScheduleOptions<R2>,
  run: (due: Date) => Effect.Effect<A, E, R>
): Layer.Layer<never, OptionInvalid, Cluster | Exclude<R | R2, Scope.Scope>> => {
  expectUnwrapped(options, "options")
  const { store, ...rest } = spread(options)
  const kept = Layer.effectDiscard(keepSchedule<A, E, R, R2>(name, rest, (due) => run(due), store))
  return afterDiscovery(kept) as Layer.Layer<never, OptionInvalid, Cluster | Exclude<R | R2, Scope.Scope>>
}
