import type { RunnerAddress } from "effect/cluster/RunnerAddress"
import type * as RunnerStorage from "effect/cluster/RunnerStorage"
import type { ShardId } from "effect/cluster/ShardId"
import * as Effect from "effect/Effect"
import * as Equal from "effect/Equal"
import { makeWarning } from "./warning.ts"

type Storage = RunnerStorage.RunnerStorage["Service"]

const formatShard = ({ group, id }: ShardId): string => `${group}:${id}`

const lostLocksWarning = (count: number): string =>
  `this node has lost the locks of ${count} of its shards, so their entities will stop and lose their memory; this happens ` +
  "after a long pause or a lost connection to the database; if it keeps happening, check that no pooler in transaction " +
  "mode, such as PgBouncer, is between this node and the database"

/**
 * Wraps a storage so that it warns, at most once a minute, when a refresh finds shard locks gone.
 * Effect's `Sharding` would stop their entities silently.
 */
export const warnOfLostLocks = (base: Storage): Storage => {
  // The shards whose locks this node should hold. `Sharding` also refreshes shards that it is
  // releasing, and those must not count as lost.
  const held = new Set<string>()
  let holder: RunnerAddress | undefined
  const warn = makeWarning()
  return {
    ...base,
    acquire: (address, ...rest) =>
      Effect.tap(base.acquire(address, ...rest), (acquired) =>
        Effect.sync(() => {
          holder = address
          for (const shard of acquired) held.add(formatShard(shard))
        })
      ),
    refresh: Effect.fnUntraced(function* (address, shards, ...rest) {
      const wanted = [...shards]
      const refreshed = yield* base.refresh(address, wanted, ...rest)
      const kept = new Set(refreshed.map(formatShard))
      const lost = wanted.map(formatShard).filter((shard) => !kept.has(shard) && held.delete(shard))
      if (lost.length > 0) yield* warn(lostLocksWarning(lost.length))
      return refreshed
    }),
    release: (address, shard, ...rest) =>
      Effect.suspend(() => {
        held.delete(formatShard(shard))
        return base.release(address, shard, ...rest)
      }),
    releaseAll: (address, ...rest) =>
      Effect.suspend(() => {
        // Check the address, because a node also calls `releaseAll` for the locks of dead runners.
        if (holder !== undefined && Equal.equals(address, holder)) held.clear()
        return base.releaseAll(address, ...rest)
      })
  }
}
