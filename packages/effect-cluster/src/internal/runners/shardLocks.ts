import { monotonicMillis } from "@gc/core/unstable/Machine"
import type * as RunnerStorage from "effect/cluster/RunnerStorage"
import * as Effect from "effect/Effect"
import * as Semaphore from "effect/Semaphore"

type Storage = RunnerStorage.RunnerStorage["Service"]

/** Milliseconds between two requests for shards that another runner still holds. */
const retryDelay = 25

/**
 * When to stop retrying for shard locks, in milliseconds: `idle` after the last lock was acquired,
 * and `total` after the first attempt.
 */
const timeouts = { idle: 400, total: 1_500 }

/** The number of shards that are released at the same time: enough to keep the connection busy. */
const maxReleases = 2

/** Acquires and releases the locks of shards. */
export type ShardLocks = Pick<Storage, "acquire" | "release">

/**
 * Wraps a storage's `acquire` and `release` to make handovers fast and safe. `limit` is how many
 * milliseconds Effect's `Sharding` waits for `acquire` before it ignores the result.
 */
export const makeShardLocks = (base: Storage, limit = Infinity): ShardLocks => {
  // All locks of a runner belong to one connection. Hundreds of releases at once would wait there for longer than the timeout of the
  // storage, which would then replace the connection and lose every lock.
  const withPermit = Semaphore.makeUnsafe(maxReleases).withPermits(1)
  const total = Math.min(timeouts.total, limit / 2)
  // Sharding interrupts `acquire` at its timeout. If that hit a query, the storage would replace its connection, and entities would
  // run without locks until the next refresh. Each query has a timeout of its own.
  const request: Storage["acquire"] = (...given) => Effect.uninterruptible(base.acquire(...given))
  return {
    // During a handover, shards become free one by one, so keep retrying. If this returned with
    // only the first ones, `Sharding` would sleep for a second before asking for the rest.
    acquire: Effect.fnUntraced(function* (address, shardIds, ...rest) {
      const wanted = [...shardIds]
      const startedAt = yield* monotonicMillis
      let acquired = yield* request(address, wanted, ...rest)
      let until = startedAt + Math.min(timeouts.idle, total)
      while (acquired.length < wanted.length && (yield* monotonicMillis) < until) {
        yield* Effect.sleep(retryDelay)
        const before = acquired.length
        acquired = yield* request(address, wanted, ...rest)
        if (acquired.length > before) {
          until = Math.min((yield* monotonicMillis) + timeouts.idle, startedAt + total)
        }
      }
      return acquired
    }),
    release: (...given) => withPermit(base.release(...given))
  }
}
