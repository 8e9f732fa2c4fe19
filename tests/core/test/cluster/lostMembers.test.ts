import { assert, describe, it } from "@effect/vitest"
import * as Reason from "@gc/core/Reason"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as Metric from "effect/Metric"
import * as References from "effect/References"
import * as TestClock from "effect/testing/TestClock"
import { allSee, makeWorld, until } from "../support/world.ts"

describe("a member that crashes, and that discovery does not list", () => {
  it.effect("causes one warning with its name, and is in neither the peers of the app nor their metrics", () =>
    Effect.gen(function* () {
      const named: Array<unknown> = []
      const logger = Logger.make<unknown, void>(({ fiber, logLevel }) => {
        const { node, peers } = fiber.getRef(References.CurrentLogAnnotations)
        if (logLevel === "Warn" && node === "a@a") named.push(peers)
      })
      const world = yield* makeWorld()
      const a = yield* Effect.withLogger(world.start("a", { peers: ["b"] }), logger)
      const b = yield* world.start("b", { peers: ["a"] })
      const c = yield* world.start("c", { peers: ["a"] })
      yield* until("one cluster", allSee([a, b, c], ["a", "b", "c"]))
      yield* TestClock.adjust("10 seconds")
      yield* world.kill(c)
      yield* TestClock.adjust("5 minutes")

      assert.deepStrictEqual(a.warnings, [Reason.sentence("members_lost")])
      assert.deepStrictEqual(named, ["c@c"])
      assert.notInclude(
        (yield* a.cluster.peers).map(({ name }) => String(name)),
        "c@c"
      )
      const gauges = (yield* Metric.snapshot).flatMap(({ attributes, id, state, type }) =>
        type === "Gauge" && attributes?.["node"] === "a@a" ? [[attributes["state"] ?? id, state.value]] : []
      )
      assert.deepInclude(Object.fromEntries(gauges), {
        gc_members: 2,
        gc_members_expected: 2,
        connected: 1,
        dialing: 0,
        waiting: 0,
        held: 0
      })
    }).pipe(Effect.provideService(Metric.MetricRegistry, new Map()))
  )
})
