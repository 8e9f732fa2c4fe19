/**
 * Finds the runners that died without a witness, as they do when all nodes crash. Their replacements would take them for the other side
 * of a partition, and leave the shards to them until their registrations expire.
 *
 * A side that has won takes its locks within a second, and PostgreSQL releases them when their sessions end. If no shard is locked for
 * longer than that, the winners therefore count as dead. A mistake is harmless, because a live runner registers again, and the locks
 * keep a shard from having two owners in the meantime.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import type { PersistenceError } from "effect/cluster/ClusterError"
import type { Runner } from "effect/cluster/Runner"
import * as Effect from "effect/Effect"
import { healthOf } from "./health.ts"

/** For how many milliseconds all shards have to be free. */
const delay = 2_000

type Find = (
  incarnations: ReadonlyMap<string, number>,
  registered: ReadonlyArray<Runner>
) => Effect.Effect<ReadonlyArray<Runner>, PersistenceError>

/** Returns a function to call with each new list of runners. It only asks the database while runners that aren't members are winning. */
export const makeFindVanished = (areAllShardsFree: Effect.Effect<boolean, PersistenceError>): Find => {
  let freeSince: number | undefined
  return Effect.fnUntraced(function* (incarnations, registered) {
    const winners = healthOf(incarnations, registered).flatMap(([runner, isHealthy]) =>
      isHealthy && !incarnations.has(runner.address.host) ? [runner] : []
    )
    const since = freeSince
    freeSince = undefined
    if (winners.length === 0 || !(yield* areAllShardsFree)) return []
    const now = yield* monotonicMillis
    if (since !== undefined && now - since >= delay) return winners
    freeSince = since ?? now
    return []
  })
}
