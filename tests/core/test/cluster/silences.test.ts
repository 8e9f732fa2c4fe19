import { assert, describe, it } from "@effect/vitest"
import * as Leader from "@gc/core/Leader"
import { Cluster } from "@gc/core/Cluster"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { mesh } from "../support/mesh.ts"
import { allSee, eventsAbout, makeWorld, type TestNode, until } from "../support/world.ts"

describe("a member that pauses for just less than downAfter - 1.5 * heartbeat", () => {
  it.effect.each([
    { detector: "lan", heartbeat: 1_000, limit: 4_500 },
    { detector: "wan", heartbeat: 3_000, limit: 15_500 },
    { detector: { heartbeat: 500, suspectAfter: 1_000, downAfter: 1_500 }, heartbeat: 500, limit: 750 }
  ] as const)("is never declared down, unlike after a longer pause ($limit ms)", ({ detector, heartbeat, limit }) =>
    Effect.gen(function* () {
      const { a, b, network } = yield* mesh({ detector })
      const pause = (millis: number, after: number) =>
        Effect.all([network.pause("c"), TestClock.adjust(millis), network.resume("c"), TestClock.adjust(after)])
      const downs = () => [a, b].flatMap((node) => eventsAbout(node, "c")).filter((each) => each.startsWith("Down"))
      // The pauses begin at different times between two heartbeats.
      for (let tenths = 0; tenths < 10; tenths++) yield* pause(limit - 1, heartbeat * (2 + tenths / 10) - 1)
      assert.deepStrictEqual(downs(), [])
      yield* pause(limit + 2 * heartbeat, 5_000)
      assert.deepStrictEqual(downs(), ["Down timeout", "Down timeout"])
    })
  )
})

it.effect("a member whose heartbeat is longer than suspectAfter answers probes, and is not suspected", () =>
  Effect.gen(function* () {
    const world = yield* makeWorld()
    const peers = ["a", "b"]
    const a = yield* world.start("a", { peers, detector: "lan" })
    const b = yield* world.start("b", { peers, detector: "erlang" })
    yield* until("a full mesh", allSee([a, b], peers))
    yield* TestClock.adjust("1 minute")
    assert.deepStrictEqual([eventsAbout(a, "b"), eventsAbout(b, "a")], [["Up"], ["Up"]])
  })
)

describe("a member that is unreachable", () => {
  it.effect("can't be sent to, and is left out of broadcasts", () =>
    Effect.gen(function* () {
      const { a, network } = yield* mesh()
      yield* network.blackhole(["a", "c"])
      yield* TestClock.adjust("10 seconds")
      const sender = yield* a.cluster.openSender("news")
      const { reason } = yield* Effect.flip(sender.send("c@c", Uint8Array.of(1)))
      const reached = yield* sender.broadcast(Uint8Array.of(1))
      assert.deepStrictEqual(
        [eventsAbout(a, "c").at(-1), reason._tag, reached.map(String)],
        ["Unreachable", "NotConnected", ["b@b"]]
      )
    })
  )

  it.effect("stays the only leader, and if it withdraws, is replaced only once it is reachable", () =>
    Effect.gen(function* () {
      const { a, b, c, network } = yield* mesh()
      const candidate = ({ cluster }: TestNode) =>
        Effect.tap(Effect.provideService(Leader.make("mail"), Cluster, cluster), TestClock.adjust("4 seconds"))
      const first = yield* Scope.fork(yield* Effect.scope)
      const leaders = [yield* Scope.provide(candidate(a), first), yield* candidate(b), yield* candidate(c)]
      const after = (seconds: number) =>
        Effect.map(TestClock.adjust(seconds * 1_000), () => leaders.map(({ isSelfUnsafe }) => isSelfUnsafe()))
      yield* network.blackhole(["a", "b"])
      assert.deepStrictEqual(yield* after(20), [true, false, false])
      yield* Scope.close(first, Exit.void)
      assert.deepStrictEqual(yield* after(20), [false, false, false])
      yield* network.heal
      assert.deepStrictEqual(yield* after(40), [false, true, false])
    })
  )
})
