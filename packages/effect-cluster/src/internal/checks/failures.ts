import { PersistenceError } from "effect/cluster/ClusterError"
import type * as RunnerStorage from "effect/cluster/RunnerStorage"
import * as Effect from "effect/Effect"
import { innermost } from "./innermost.ts"
import { makeWarning } from "./warning.ts"

type Storage = RunnerStorage.RunnerStorage["Service"]

/**
 * The timeout for queries about runners. It is shorter than the 5 seconds after which Effect's
 * `Sharding` silently gives up, so that gc can warn.
 */
const timeout = "4 seconds"

/** Logs failures of a runner storage, once a minute. Sharding itself logs them at debug level only. */
export const warnOfFailures = Effect.fnUntraced(function* (base: Storage): Effect.fn.Return<Storage> {
  // `Sharding` makes its last queries in the fiber that closes its layer, which may not have the app's loggers.
  const context = yield* Effect.context<never>()
  const warning = makeWarning()
  const warn = (error: PersistenceError) =>
    warning(
      "the database is failing or not responding; until you fix it, no shards can move, and entities will " +
        `stop within shardLockExpiration (${innermost(error)})`
    ).pipe(Effect.setContext(context))
  const watched = <A>(effect: Effect.Effect<A, PersistenceError>): Effect.Effect<A, PersistenceError> =>
    Effect.tapError(effect, warn)
  const bounded = <A>(effect: Effect.Effect<A, PersistenceError>): Effect.Effect<A, PersistenceError> =>
    watched(
      Effect.catchTag(Effect.timeout(effect, timeout), "TimeoutError", (cause) =>
        Effect.fail(new PersistenceError({ cause }))
      )
    )
  return {
    ...base,
    getRunners: bounded(base.getRunners),
    register: (...given) => bounded(base.register(...given)),
    unregister: (...given) => bounded(base.unregister(...given)),
    setRunnerHealth: (...given) => bounded(base.setRunnerHealth(...given)),
    acquire: (...given) => watched(base.acquire(...given)),
    refresh: (...given) => watched(base.refresh(...given)),
    release: (...given) => watched(base.release(...given)),
    releaseAll: (...given) => watched(base.releaseAll(...given))
  }
})
