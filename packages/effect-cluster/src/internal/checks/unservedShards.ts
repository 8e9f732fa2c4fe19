import { monotonicMillis } from "@gc/core/unstable/Machine"
import type * as RunnerStorage from "effect/cluster/RunnerStorage"
import * as Effect from "effect/Effect"
import { makeWarning } from "./warning.ts"

type Storage = RunnerStorage.RunnerStorage["Service"]

/** How many milliseconds shards can go unserved before gc warns. A start or a handover takes less. */
const delay = 15_000

/** `Sharding` asks for its missing locks every second, so after this many milliseconds, it no longer wanted them. */
const maxPause = 5_000

const lockedWarning = (count: number): string =>
  `calls to ${count} of this node's shards are waiting, because another process holds their locks; if that process is ` +
  "frozen or has died, they expire after shardLockExpiration; if it is another app, give each app its own database " +
  "(with MySQL, its own server), or set shardLockDisableAdvisory"

const noRunnerWarning = (group: string): string =>
  `no node runs the entities of the shard group "${group}", so calls to them wait; start a node with ` +
  "EffectCluster.layer on this database"

/** Wraps a storage so that it warns while one of `groups` has no runner, or this node can't get the locks of its shards. */
export const warnOfUnservedShards = (base: Storage, groups: ReadonlyArray<string>): Storage => {
  const warnOfLocks = makeWarning(delay)
  const warnOfRunners = makeWarning(delay)
  let askedAt = -Infinity
  /** The last runner finds no runner while it stops, which is no problem. */
  let hasUnregistered = false
  return {
    ...base,
    getRunners: Effect.tap(base.getRunners, (runners) => {
      const group = groups.find((each) => !runners.some(([runner]) => runner.groups.includes(each)))
      return warnOfRunners(group === undefined || hasUnregistered ? undefined : noRunnerWarning(group))
    }),
    register: (...given) =>
      Effect.andThen(
        Effect.sync(() => (hasUnregistered = false)),
        base.register(...given)
      ),
    unregister: (...given) =>
      Effect.andThen(
        Effect.sync(() => (hasUnregistered = true)),
        base.unregister(...given)
      ),
    acquire: Effect.fnUntraced(function* (address, shardIds, ...rest) {
      if ((yield* monotonicMillis) - askedAt > maxPause) yield* warnOfLocks(undefined)
      const wanted = [...shardIds]
      const acquired = yield* base.acquire(address, wanted, ...rest)
      askedAt = yield* monotonicMillis
      yield* warnOfLocks(acquired.length < wanted.length ? lockedWarning(wanted.length - acquired.length) : undefined)
      return acquired
    })
  }
}
