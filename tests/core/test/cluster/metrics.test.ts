import { assert, describe, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Effect from "effect/Effect"
import * as Metric from "effect/Metric"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import { bytesOf, nameOf, nodes, on, openBytes } from "../support/channels.ts"
import type { TestNode } from "../support/world.ts"

/** The gauges and counters of a node, by name and, if they have one, by state. */
const metricsOf = (node: TestNode) =>
  Effect.map(Metric.snapshot, (metrics) =>
    Object.fromEntries(
      metrics.flatMap(({ attributes, id, state, type }) => {
        if (attributes?.["node"] !== nameOf(node) || attributes["event"] !== undefined) return []
        const value = type === "Gauge" ? state.value : type === "Counter" ? state.count : NaN
        return [[attributes["state"] === undefined ? id : `${id} ${attributes["state"]}`, Number(value)]]
      })
    )
  )

describe("the metrics of a node", () => {
  it.effect("show missing members, connected peers and waiting messages", () =>
    Effect.gen(function* () {
      const { started, world } = yield* nodes(["a", "b", "c"])
      const [a, b, c] = started as [TestNode, TestNode, TestNode]
      yield* TestClock.adjust("10 seconds")
      const healthy = {
        gc_members: 3,
        gc_members_expected: 3,
        gc_links: 2,
        gc_observers: 0,
        "gc_peers connected": 2,
        "gc_peers dialing": 0,
        "gc_peers waiting": 0,
        "gc_peers held": 0,
        gc_messages_waiting: 0,
        gc_stalled_seconds_total: 0
      }
      assert.deepStrictEqual(yield* metricsOf(a), healthy)
      const channel = yield* openBytes(a)
      yield* openBytes(b)
      yield* Effect.forkScoped(
        Effect.forEach(Array.from({ length: 30 }), () => channel.send(nameOf(b), bytesOf(20_000)))
      )
      yield* world.kill(c)
      yield* TestClock.adjust("10 seconds")
      const { gc_messages_waiting: waiting, ...rest } = yield* metricsOf(a)
      assert.isAbove(waiting ?? 0, 5)
      assert.deepInclude(rest, { gc_members: 2, gc_members_expected: 3, gc_links: 1, "gc_peers connected": 1 })
      assert.strictEqual((rest["gc_peers waiting"] ?? 0) + (rest["gc_peers dialing"] ?? 0), 1)
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )

  it.effect("begin at 0 for the first 64 typed channels, so that short-lived channels add no series", () =>
    Effect.gen(function* () {
      const [a] = (yield* nodes(["a"])).started as [TestNode]
      for (let job = 0; job < 70; job++) yield* Effect.scoped(on(a, Channel.make(`job ${job}`, Schema.String)))
      const series = (yield* Metric.snapshot).filter(({ id }) => id === "gc_messages_undecodable_total")
      assert.lengthOf(series, 64)
      assert.deepStrictEqual(series[0]?.attributes, { cluster: "test", node: "a@a", channel: "job 0" })
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )

  it.effect("count the seconds for which a node paused", () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(["a", "b"])
      const [a] = started as [TestNode, TestNode]
      yield* network.pause("a")
      yield* TestClock.adjust("4 seconds")
      yield* network.resume("a")
      yield* TestClock.adjust("1 second")
      assert.closeTo((yield* metricsOf(a))["gc_stalled_seconds_total"] ?? 0, 4, 0.3)
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})
