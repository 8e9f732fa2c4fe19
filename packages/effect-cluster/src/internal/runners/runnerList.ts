/**
 * Lets gc's membership decide which of Effect's runners get shards.
 *
 * Effect's `Sharding` spreads shards over the runners that its `RunnerStorage` calls healthy, and a runner only serves
 * a shard while it holds that shard's lock in the database. On its own, Effect finds dead runners by pinging them, and
 * changes by polling the database. gc already knows who is there, so `EffectCluster.ts` wraps the storage and leaves
 * `Sharding` as it is. The database still says which runners are registered, and this file answers from a cached copy
 * of that list, with the health that `health.ts` derives from the members. A node announces its registration in its
 * metadata (`announcement.ts`), which makes the others read the list again.
 *
 * - The locks keep a shard from having two owners. Membership only decides who tries to take it, and `shardLocks.ts`
 *   makes the handover fast.
 * - A runner's address names one run of a node's process (`runnerAddress.ts`). Nothing listens there, because runners
 *   call each other through `@gc/rpc`.
 *
 * Beside this folder, `corrections` changes what Effect does with calls, `postgres` has the safeguards that only that database
 * needs, and `checks` reports a wrong setup or a lasting problem that Effect would pass over in silence.
 */
import type * as Cluster from "@gc/core/Cluster"
import { monotonicMillis } from "@gc/core/unstable/Machine"
import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import type { PersistenceError } from "effect/cluster/ClusterError"
import type { Runner } from "effect/cluster/Runner"
import type * as RunnerStorage from "effect/cluster/RunnerStorage"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { minorityWarning, namesakeWarning, otherDatabaseWarnings } from "../checks/runnerProblems.ts"
import { makeReporter } from "../checks/warning.ts"
import { makeAnnouncement } from "./announcement.ts"
import { awaitRunners } from "./awaitRunners.ts"
import { healthAfterLeaving, healthOf } from "./health.ts"
import { type Members, watchMembers } from "./members.ts"
import { formatRunnerAddress, runnerAddressOf } from "./runnerAddress.ts"
import { makeFindVanished } from "./vanishedRunners.ts"

type Storage = RunnerStorage.RunnerStorage["Service"]

/** The maximum age of the cached list while no member changes, in milliseconds. */
const maxAge = 3_000

/** How many milliseconds the runners and the members may disagree before that is logged. */
const problemDelay = 2_000

/**
 * How many milliseconds a runner waits before it registers again after dropping off the list.
 * Effect's `Sharding` would retry without any delay.
 */
const registerDelay = 100

/**
 * The methods of a runner storage that gc replaces, so that cluster membership decides which
 * runners are healthy.
 */
export type RunnerList = Pick<Storage, "getRunners" | "register" | "setRunnerHealth" | "unregister">

/**
 * Creates the cached list of runners. `areLocksRows` says that a dead runner's locks stay in the
 * storage as rows, so this node has to remove them. `areAllShardsFree` is for a storage whose
 * locks end with their process.
 */
export const makeRunnerList = (
  cluster: Cluster.Service,
  base: Storage,
  areLocksRows: boolean,
  areAllShardsFree: Effect.Effect<boolean, PersistenceError> = Effect.succeed(false)
): Effect.Effect<RunnerList, never, Scope.Scope> =>
  Effect.gen(function* () {
    const self = formatRunnerAddress(runnerAddressOf(cluster.self))
    const report = makeReporter(problemDelay, Effect.logError)
    /**
     * Incremented by every event that can change the list of runners, so that a result read during
     * such an event is not cached.
     */
    let version = 0
    let cached: { readonly until: number; readonly runners: ReadonlyArray<Runner> } | undefined
    const invalidate = (): void => {
      version++
      cached = undefined
    }
    const members = yield* watchMembers(cluster, invalidate)
    const { announce, withdraw } = yield* makeAnnouncement(cluster, OwnEntries.ownKeys.runner.key)

    /** Removes the runners that have ended. Each is removed only once: if it is listed again, it is alive. */
    const removeEnded = Effect.fnUntraced(function* (listed: ReadonlyArray<Runner>, ends: Members["ends"]) {
      const remaining: Array<Runner> = []
      for (const runner of listed) {
        const end = ends.get(formatRunnerAddress(runner.address))
        if (end === undefined) remaining.push(runner)
        else {
          if (areLocksRows && end === "dead") yield* base.releaseAll(runner.address)
          yield* base.unregister(runner.address)
        }
      }
      for (const address of ends.keys()) members.ends.delete(address)
      return remaining
    })

    const incarnations = Effect.map(members.all, (all) => {
      const addresses = all.map((member) => runnerAddressOf(member))
      return new Map(addresses.map(({ host, port }) => [host, port]))
    })

    const findVanished = makeFindVanished(areAllShardsFree)
    const removeVanished = Effect.fnUntraced(function* (listed: ReadonlyArray<Runner>) {
      const vanished = members.hasLeft() ? [] : yield* findVanished(yield* incarnations, listed)
      for (const { address } of vanished) yield* base.unregister(address)
      return listed.filter((runner) => !vanished.includes(runner))
    })

    const warn = Effect.fnUntraced(function* (runners: ReadonlyArray<Runner>) {
      const live = yield* incarnations
      const minority = members.hasLeft() ? undefined : minorityWarning(live, healthOf(live, runners))
      const namesake = members.hasLeft() ? undefined : namesakeWarning(runnerAddressOf(cluster.self), runners)
      yield* report({ ...otherDatabaseWarnings(yield* members.all, runners), minority, namesake })
    })

    const read: Effect.Effect<ReadonlyArray<Runner>, PersistenceError> = Effect.gen(function* () {
      const before = version
      const ends = new Map(members.ends)
      const listed = yield* base.getRunners
      const remaining = yield* removeEnded(
        listed.map(([runner]) => runner),
        ends
      )
      const runners = yield* removeVanished(remaining)
      const now = yield* monotonicMillis
      if (version === before) cached = { runners, until: now + maxAge }
      yield* warn(runners)
      return runners
    })

    let isRegistered = false
    return {
      getRunners: Effect.gen(function* () {
        const now = yield* monotonicMillis
        const runners = cached !== undefined && now < cached.until ? cached.runners : yield* read
        if (members.hasLeft()) return [...healthAfterLeaving(self, runners)]
        return [...healthOf(yield* incarnations, runners)]
      }),
      register: (...given) =>
        Effect.gen(function* () {
          yield* isRegistered ? Effect.sleep(registerDelay) : awaitRunners(cluster, base)
          isRegistered = true
          const machine = yield* Effect.ensuring(base.register(...given), Effect.sync(invalidate))
          yield* announce(machine)
          return machine
        }),
      unregister: (...given) =>
        Effect.suspend(() => {
          isRegistered = false
          return Effect.ensuring(base.unregister(...given), Effect.andThen(Effect.sync(invalidate), withdraw))
        }),
      // Health is not stored, because each node derives it from its own list of members.
      setRunnerHealth: () => Effect.void
    }
  })
