import { assert, describe, it } from "@effect/vitest"
import * as Leader from "@gc/core/Leader"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { nodes, on } from "../support/channels.ts"
import { openNumbers } from "../support/presences.ts"
import type { TestNode } from "../support/world.ts"

const size = 20

/** Each node has one end of a link to each other one. */
const linkEnds = size * (size - 1)

const cluster = Effect.gen(function* () {
  const { network, started, world } = yield* nodes(Array.from({ length: size }, (_, index) => `n${index + 10}`))
  yield* TestClock.adjust("2 seconds")
  const join = (node: TestNode, options?: Leader.Options) =>
    Effect.provideService(on(node, Leader.make("report", options)), Clock.Clock, network.clock(node.host))
  return { network, started, world, join }
})

describe("a leader election among 20 nodes that start it together", () => {
  it.effect("elects only one leader, even if metadata takes longer than settle to arrive", () =>
    Effect.gen(function* () {
      const { join, network, started } = yield* cluster
      yield* network.latency({ latency: "300 millis", jitter: "200 millis" })
      const leaders: Array<string> = []
      for (const node of started) {
        const { changes } = yield* join(node, { settle: "100 millis" })
        yield* Effect.forkScoped(
          Stream.runForEach(changes, (leads) => Effect.sync(() => leads && leaders.push(node.name)))
        )
      }
      yield* TestClock.adjust("3 seconds")
      assert.deepStrictEqual(leaders, ["n10"])
    })
  )

  it.effect("is decided as soon as settle has passed, with only a few writes to each link", () =>
    Effect.gen(function* () {
      const { join, started, world } = yield* cluster
      const before = world.writes()
      const presences = yield* Effect.forEach(started, openNumbers)
      for (const presence of presences) yield* presence.publish("load", 1)
      const leaders = yield* Effect.forEach(started, (node) => join(node))
      const answers = yield* Effect.forkScoped(Effect.forEach(leaders, ({ isSelf }) => isSelf))
      yield* TestClock.adjust("3 seconds")
      assert.isTrue(leaders[0]?.isSelfUnsafe())
      yield* TestClock.adjust("5 millis")
      assert.isDefined(answers.pollUnsafe())
      assert.lengthOf((yield* Fiber.join(answers)).filter(Boolean), 1)
      yield* TestClock.adjust("2 seconds")
      for (const presence of presences) assert.lengthOf(yield* presence.entries, size)
      assert.isAtMost((world.writes() - before) / linkEnds, 4)
    })
  )

  it.effect("lets a briefly paused follower confirm with the leader alone, without new metadata", () =>
    Effect.gen(function* () {
      const { join, network, started } = yield* cluster
      const leaders = yield* Effect.forEach(started, (node) => join(node))
      yield* TestClock.adjust("4 seconds")
      const [first, follower] = [started[0], started[7]] as [TestNode, TestNode]
      const updates = () => started.flatMap(({ events }) => events.filter(({ _tag }) => _tag === "Updated")).length
      const before = updates()
      yield* network.pause(follower.host)
      yield* TestClock.adjust("3500 millis")
      // An answer from any member but the leader would take too long.
      for (const { host } of started) {
        if (host !== first.host && host !== follower.host) yield* network.blackhole({ from: follower.host, to: host })
      }
      yield* network.latency({ latency: "100 millis" }, [first.host, follower.host])
      yield* network.resume(follower.host)
      const answer = yield* Effect.forkScoped(leaders[7]!.isSelf)
      yield* TestClock.adjust("150 millis")
      assert.isUndefined(answer.pollUnsafe())
      yield* TestClock.adjust("100 millis")
      assert.isDefined(answer.pollUnsafe())
      assert.isFalse(yield* Fiber.join(answer))
      yield* network.heal
      yield* TestClock.adjust("2 seconds")
      assert.strictEqual(updates(), before)
    })
  )

  it.effect("makes a follower wait for all members after a pause in which it may have been down", () =>
    Effect.gen(function* () {
      const { join, network, started } = yield* cluster
      const leaders = yield* Effect.forEach(started, (node) => join(node))
      yield* TestClock.adjust("4 seconds")
      const [follower, slow] = [started[7], started[12]] as [TestNode, TestNode]
      yield* network.pause(follower.host)
      yield* TestClock.adjust("4600 millis")
      yield* network.latency({ latency: "300 millis" }, [slow.host, follower.host])
      yield* network.resume(follower.host)
      const answer = yield* Effect.forkScoped(leaders[7]!.isSelf)
      yield* TestClock.adjust("500 millis")
      assert.isUndefined(answer.pollUnsafe())
      yield* TestClock.adjust("200 millis")
      assert.isDefined(answer.pollUnsafe())
      yield* network.heal
      yield* TestClock.adjust("2 seconds")
    })
  )

  it.effect("waits for the oldest candidate if that pauses briefly during settle", () =>
    Effect.gen(function* () {
      const { join, network, started } = yield* cluster
      const [oldest, next, ...others] = started as [TestNode, TestNode, ...Array<TestNode>]
      const first = yield* join(oldest)
      yield* TestClock.adjust("100 millis")
      const leaders = [first, ...(yield* Effect.forEach([next, ...others], (node) => join(node)))]
      yield* TestClock.adjust("100 millis")
      yield* network.latency({ latency: "100 millis" }, [oldest.host, next.host])
      yield* network.pause(oldest.host)
      yield* TestClock.adjust("3500 millis")
      yield* network.resume(oldest.host)
      const everLed = new Set<number>()
      for (let step = 0; step < 200; step++) {
        yield* TestClock.adjust("10 millis")
        for (const [index, leader] of leaders.entries()) if (leader.isSelfUnsafe()) everLed.add(index)
      }
      assert.deepStrictEqual([...everLed], [0])
      yield* network.heal
      yield* TestClock.adjust("2 seconds")
    })
  )
})
