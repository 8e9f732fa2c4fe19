import { assert, describe, it } from "@effect/vitest"
import * as Observer from "@gc/core/Observer"
import * as Peer from "@gc/core/Peer"
import { Reason } from "@gc/core/unstable/Errors"
import { Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as Metric from "effect/Metric"
import * as References from "effect/References"
import * as TestClock from "effect/testing/TestClock"
import { addressOf, allSee, cookie, makeWorld, until } from "../support/world.ts"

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

  it.effect("is shown to an observer as replaced once a new node has joined, but not if a known one comes back", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const a = yield* world.start("a")
      const join = (name: string) => world.start(name, { peers: ["a"] })
      const [b, c, d] = [yield* join("b"), yield* join("c"), yield* join("d")]
      yield* until("one cluster", allSee([a, b, c, d], ["a", "b", "c", "d"]))
      const making = Observer.make({ cluster: "test", cookie })
      const observer = yield* Effect.provideService(making, Transport, world.network.transport("w"))
      const lost = Effect.gen(function* () {
        yield* TestClock.adjust("90 seconds")
        const asking = yield* Effect.forkScoped(observer.peers(Peer.fromAddress(addressOf("a"))))
        yield* TestClock.adjust("1 second")
        const { peers } = yield* Fiber.join(asking)
        for (const { ended, state } of peers.filter((peer) => peer.ended !== "left"))
          assert.strictEqual(ended, state === "connected" ? undefined : "down")
        return peers.filter(({ state }) => state !== "connected").map(({ isReplaced, name }) => `${name} ${isReplaced}`)
      })
      for (const node of [b, c, d]) {
        yield* world.kill(node)
        yield* TestClock.adjust("10 seconds")
      }
      yield* world.network.restart("b")
      yield* join("b")
      assert.deepStrictEqual(yield* lost, ["d@d undefined", "c@c undefined"])
      const e = yield* join("e")
      assert.deepStrictEqual(yield* lost, ["d@d true", "c@c undefined"])
      // Scaling down later doesn't bring the crash back.
      yield* Effect.forkScoped(e.stop)
      assert.deepStrictEqual(
        (yield* lost).filter((line) => !line.startsWith("e@e")),
        ["d@d true", "c@c undefined"]
      )
    })
  )
})
