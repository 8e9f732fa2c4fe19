/** Remembers which runners have gone down. A runner that leaves the cluster, as it does in a deploy, isn't one of them. */
import { Cluster } from "@gc/core/Cluster"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import { shardGroupConfig, ShardingConfig } from "effect/cluster/ShardingConfig"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { SqlClient } from "effect/sql/SqlClient"
import * as Stream from "effect/Stream"
import { isAnnounced } from "../runners/announcement.ts"
import { formatAddress, runnerAddressOf } from "../runners/runnerAddress.ts"
import { saveNotice } from "./deathTable.ts"

/** How many deaths are remembered. Only the calls that were in progress during a death ask for it. */
const maxDeaths = 1_024

interface Death {
  /** How many deaths this node had seen before this one. */
  readonly index: number
  /** When this node saw it, in milliseconds since 1970. */
  readonly at: number
}

export interface DownRunners {
  /** How many deaths this node has seen. */
  readonly count: () => number
  readonly latest: () => Death | undefined
  /** Returns the latest death of the runner with this formatted address. */
  readonly deathOf: (runner: string) => Death | undefined
  /** The formatted runner addresses of all members, including this node. */
  readonly alive: Effect.Effect<ReadonlySet<string>>
  /** Whether at most one runner is left for a group of shards. */
  readonly isLastIn: (group: string) => Effect.Effect<boolean>
}

type Needs = Cluster | RunnerStorage | Scope.Scope | ShardingConfig | SqlClient

export const watchDownRunners: Effect.Effect<DownRunners, never, Needs> = Effect.gen(function* () {
  const cluster = yield* Cluster
  const storage = yield* RunnerStorage
  const sql = (yield* SqlClient).withoutTransforms()
  const hasGroups = shardGroupConfig(yield* ShardingConfig).available.size > 1
  const clock = yield* Clock.Clock
  const deaths = new Map<string, Death>()
  let latest: Death | undefined
  const count = (): number => (latest?.index ?? -1) + 1

  /** This node removes the dead runner's registration. If no other runner takes its shards over, its successor needs another sign. */
  const leaveNotice = Effect.fnUntraced(function* (runner: string, at: number) {
    if (hasGroups || !(yield* cluster.members).some(isAnnounced)) yield* Effect.ignore(saveNotice(sql, runner, at))
  })

  const follow = Stream.runForEach(cluster.events, (event) => {
    if (event._tag !== "Down" || event.reason === "disconnected" || !isAnnounced(event.member)) return Effect.void
    const runner = formatAddress(runnerAddressOf(event.member))
    latest = { index: count(), at: clock.currentTimeMillisUnsafe() }
    deaths.set(runner, latest)
    if (deaths.size > maxDeaths) deaths.delete(deaths.keys().next().value!)
    return Effect.forkChild(leaveNotice(runner, latest.at))
  })
  yield* Effect.forkScoped(follow, { startImmediately: true })

  return {
    count,
    latest: () => latest,
    deathOf: (runner) => deaths.get(runner),
    alive: Effect.map(cluster.members, (all) => new Set(all.map((member) => formatAddress(runnerAddressOf(member))))),
    isLastIn: (group) =>
      storage.getRunners.pipe(
        Effect.map((all) => all.filter(([{ groups }, isHealthy]) => isHealthy && groups.includes(group)).length <= 1),
        Effect.orElseSucceed(() => true)
      )
  }
})
