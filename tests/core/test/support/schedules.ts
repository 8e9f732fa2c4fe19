import type { Cluster } from "@gc/core/Cluster"
import type * as Leader from "@gc/core/Leader"
import { keepSchedule } from "@gc/core/unstable/Features"
import { TestNodes } from "@gc/testkit"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Metric from "effect/Metric"
import * as TestClock from "effect/testing/TestClock"

export const hosts = ["a", "b", "c"] as const
export type Host = (typeof hosts)[number]

/** Three nodes whose schedules read a wall clock that the test can set. The nodes' own clocks aren't affected. */
export const scheduling = Effect.fnUntraced(function* (start: string, seed = 1, drainTimeout?: `${number} seconds`) {
  const clock = yield* Clock.Clock
  const warnings: Array<string> = []
  const logger = Logger.make(({ logLevel, message }) => logLevel === "Warn" && warnings.push(String(message)))
  const registry = new Map()
  const watched = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
    effect.pipe(Effect.provide(Logger.layer([logger])), Effect.provideService(Metric.MetricRegistry, registry))
  const world = yield* watched(TestNodes.make(hosts, { network: { seed }, cluster: { drainTimeout } }))
  const nodes: Record<Host, TestNodes.TestNode> = { ...world.nodes }
  let offset = Date.parse(start) - clock.currentTimeMillisUnsafe()
  const now = () => clock.currentTimeMillisUnsafe() + offset
  const withWall = Effect.updateService(Clock.Clock, (own) =>
    Object.assign(Object.create(own) as Clock.Clock, {
      currentTimeMillisUnsafe: now,
      currentTimeMillis: Effect.sync(now),
      sleep: own.sleep.bind(own)
    })
  )
  /** Runs an effect on a node until the node stops. */
  const on = <A, E>(host: Host, effect: Effect.Effect<A, E, Cluster>) =>
    watched(nodes[host].build(Layer.effectDiscard(Effect.forkScoped(withWall(effect), { startImmediately: true }))))
  return {
    ...world,
    nodes,
    warnings,
    now,
    on,
    jump: (millis: number) => void (offset += millis),
    pass: (seconds: number) => TestClock.adjust(seconds * 1_000),
    schedule: <A, E>(
      host: Host,
      name: string,
      options: Leader.LayerScheduleOptions,
      run: (due: Date) => Effect.Effect<A, E>
    ) => on(host, runSchedule(name, { timeZone: "UTC", ...options }, run)),
    restart: (host: Host) => Effect.map(watched(world.start(host)), (node) => void (nodes[host] = node)),
    /** The values of a metric, by node and further attributes. */
    metric: (name: string) =>
      Effect.map(watched(Metric.snapshot), (all) =>
        all
          .filter(({ id }) => id === name)
          .map(({ attributes = {}, state }) => {
            const { count, value } = state as { count?: number; value?: number }
            return [attributes["node"]?.slice(-1), attributes["result"], count ?? value]
              .filter((x) => x !== undefined)
              .join(" ")
          })
          .toSorted()
      )
  }
})

/** Keeps a schedule until it is interrupted. Unlike `Leader.layerSchedule`, it doesn't wait for the first lookups. */
export const runSchedule = <A, E>(
  name: string,
  options: Leader.LayerScheduleOptions,
  run: (due: Date) => Effect.Effect<A, E>
) => Effect.scoped(Effect.andThen(keepSchedule(name, options, run), Effect.never))

/** A table of runs. `started` has every attempt, as the time of day and the host. */
export const table = (first?: string) => {
  const self = {
    stored: first === undefined ? undefined : Date.parse(first),
    started: [] as Array<string>,
    lastRun: Effect.sync((): number | undefined => self.stored),
    begin: (host: string, due: Date) =>
      Effect.sync(() => void self.started.push(`${due.toISOString().slice(11, 19)} ${host}`)),
    store: (due: Date) => Effect.sync(() => void (self.stored = Math.max(self.stored ?? 0, due.getTime()))),
    /** A run that stores its time. */
    run: (host: string) => (due: Date) => Effect.andThen(self.begin(host, due), self.store(due))
  }
  return self
}
