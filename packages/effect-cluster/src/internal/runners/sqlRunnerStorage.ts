import type { Cluster } from "@gc/core/Cluster"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import { ShardingConfig } from "effect/cluster/ShardingConfig"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { SqlClient } from "effect/sql/SqlClient"
import { isPostgres } from "../postgres/client.ts"
import { areAllShardsFree } from "../postgres/sessionLocks.ts"
import { makeStandbyWatch } from "../postgres/standbys.ts"
import { addTimeZones } from "../postgres/timeZones.ts"
import { makeRunnerStorage } from "./runnerStorage.ts"

/** Wraps Effect's runner storage in the way that suits its database. */
export const makeSqlRunnerStorage: Effect.Effect<
  RunnerStorage["Service"],
  never,
  Cluster | RunnerStorage | ShardingConfig | SqlClient | Scope.Scope
> = Effect.gen(function* () {
  const sql = yield* SqlClient
  if (!isPostgres(sql)) return yield* makeRunnerStorage(sql.driver === "sqlite-node")

  yield* addTimeZones(sql)
  const base = yield* RunnerStorage
  const watched = yield* makeStandbyWatch(sql)
  const hasSessionLocks = !(yield* ShardingConfig).shardLockDisableAdvisory && sql.driver !== "pglite"
  return yield* Effect.provideService(
    makeRunnerStorage(false, hasSessionLocks ? areAllShardsFree(sql) : undefined),
    RunnerStorage,
    {
      ...base,
      register: (...given) => watched(base.register(...given)),
      unregister: (...given) => watched(base.unregister(...given)),
      refresh: (...given) => watched(base.refresh(...given))
    }
  )
})
