/** Remembers which runners have gone down, and which have been replaced by a deploy. It doesn't matter how a runner ends once it is told to stop. */
import { Cluster } from "@gc/core/Cluster"
import * as Quarantine from "@gc/core/unstable/Quarantine"
import { RunnerStorage } from "effect/cluster/RunnerStorage"
import { shardGroupConfig, ShardingConfig } from "effect/cluster/ShardingConfig"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import type * as Scope from "effect/Scope"
import { SqlClient } from "effect/sql/SqlClient"
import * as Stream from "effect/Stream"
import { isAnnounced } from "../runners/announcement.ts"
import { formatRunnerAddress, runnerAddressOf } from "../runners/runnerAddress.ts"
import { readRows, saveNotice } from "./deathTable.ts"
import { isToldToStop } from "./uncaught.ts"

/** How many deaths are remembered. Only the calls that were in progress during a death ask for it. */
const maxDeaths = 1_024

/** For how many milliseconds the table and the list of runners are reused while work waits for a deploy to end. */
const lookupTime = 10_000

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
  /** Until when the runner that this node last saw go is expected back, or `-Infinity`. */
  readonly backAt: () => number
  /** Returns when work of a group may end its quarantine because of a deploy since `diedAt`, or `Infinity`. */
  readonly earlyAttemptAt: (group: string, diedAt: number) => Effect.Effect<number>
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

  // Only the member has the version of the app.
  const self = (yield* cluster.members).find((member) => member.self) ?? cluster.self
  const departures = new Quarantine.Departures(self)
  // The last runner of a deploy can get the shards of one that it has never met. If that one has crashed, the table shows it.
  const predecessor = { ...self, instance: "", generation: -Infinity }
  departures.onCandidate(predecessor)
  departures.onGone({ process: predecessor, at: self.generation, isOrderly: true })
  const [lookUp, forget] = yield* Effect.cachedInvalidateWithTTL(
    Effect.option(
      Effect.suspend(() => Effect.all([readRows(sql, clock.currentTimeMillisUnsafe()), storage.getRunners]))
    ),
    lookupTime
  )

  const earlyAttemptAt = Effect.fnUntraced(function* (group: string, diedAt: number) {
    if (departures.earlyAttemptAt(diedAt, []) === Infinity) return Infinity
    const found = yield* lookUp
    if (Option.isNone(found)) return Infinity
    const [rows, runners] = found.value
    const elsewhere = new Set(
      runners.flatMap(([{ address, groups }]) => (groups.includes(group) ? [] : formatRunnerAddress(address)))
    )
    const others = (yield* cluster.members).filter(
      (member) => !member.self && isAnnounced(member) && !elsewhere.has(formatRunnerAddress(runnerAddressOf(member)))
    )
    // A single runner is also alone after a crash, so `suspects.ts` decides for it.
    if (others.length === 0 && departures.latest?.process === predecessor) return Infinity
    // A runner that has left after an uncaught exception is among the rows.
    const lastDeath = rows.reduce((last, row) => Math.max(last, row.diedAt), Math.max(diedAt, latest?.at ?? diedAt))
    return departures.earlyAttemptAt(lastDeath, others)
  })

  const follow = Stream.runForEach(cluster.events, (event) => {
    const { member } = event
    if (event._tag !== "Down" && event._tag !== "Left") {
      if (event._tag !== "Removed" && !member.self && isAnnounced(member)) departures.onCandidate(member)
      return Effect.void
    }
    const isOrderly = event._tag === "Left" || isToldToStop(member)
    departures.onGone({ process: member, at: clock.currentTimeMillisUnsafe(), isOrderly })
    if (isOrderly) return forget
    if (event.reason === "disconnected" || !isAnnounced(member)) return Effect.void
    const runner = formatRunnerAddress(runnerAddressOf(member))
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
    backAt: () => (departures.latest?.process === predecessor ? -Infinity : departures.backAt),
    earlyAttemptAt,
    alive: Effect.map(
      cluster.members,
      (all) => new Set(all.map((member) => formatRunnerAddress(runnerAddressOf(member))))
    ),
    isLastIn: (group) =>
      storage.getRunners.pipe(
        Effect.map((all) => all.filter(([{ groups }, isHealthy]) => isHealthy && groups.includes(group)).length <= 1),
        Effect.orElseSucceed(() => true)
      )
  }
})
