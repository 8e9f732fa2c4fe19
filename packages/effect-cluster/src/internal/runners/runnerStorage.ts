import { Cluster } from "@gc/core/Cluster"
import type { PersistenceError } from "effect/cluster/ClusterError"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import * as ShardingConfig from "effect/cluster/ShardingConfig"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { warnOfFailures } from "../checks/failures.ts"
import { warnOfLostLocks } from "../checks/lostLocks.ts"
import { warnOfUnservedShards } from "../checks/unservedShards.ts"
import { releaseAtExit } from "./releaseAtExit.ts"
import { runnerAddressOf } from "./runnerAddress.ts"
import { makeRunnerList } from "./runnerList.ts"
import { makeShardLocks } from "./shardLocks.ts"

/** Returns how many milliseconds Effect's `Sharding` waits when it acquires shard locks. */
const requestTimeout = (config: ShardingConfig.ShardingConfig["Service"]): number =>
  Math.min(
    Duration.toMillis(Duration.fromInputUnsafe(config.shardLockRefreshInterval)),
    Duration.toMillis(Duration.fromInputUnsafe(config.shardLockExpiration)) / 3
  )

/**
 * Wraps the runner storage so that the cluster's membership decides which runners are healthy. The wrapped storage still holds
 * the registered runners and the shard locks.
 */
export const makeRunnerStorage = (
  areLocksRows: boolean,
  areAllShardsFree?: Effect.Effect<boolean, PersistenceError>
): Effect.Effect<
  RunnerStorage["Service"],
  never,
  Cluster | RunnerStorage | ShardingConfig.ShardingConfig | Scope.Scope
> =>
  Effect.gen(function* () {
    const base = warnOfLostLocks(yield* warnOfFailures(yield* RunnerStorage))
    const cluster = yield* Cluster
    if (areLocksRows) yield* releaseAtExit(base, runnerAddressOf(cluster.self))
    const list = yield* makeRunnerList(cluster, base, areLocksRows, areAllShardsFree)
    const config = yield* ShardingConfig.ShardingConfig
    const locks = makeShardLocks(base, requestTimeout(config))
    const groups = [...ShardingConfig.shardGroupConfig(config).available]
    return warnOfUnservedShards({ ...base, ...list, ...locks }, groups)
  })
