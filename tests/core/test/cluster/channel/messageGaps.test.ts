import { assert, describe, it } from "@effect/vitest"
import type { MessageGap } from "@gc/core/Cluster"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { nodes } from "../../support/channels.ts"
import { allSee, makeWorld, type TestNode, until } from "../../support/world.ts"

/** The gaps that each node reports, in the background. */
const gapsOf = (started: ReadonlyArray<TestNode>) =>
  Effect.forEach(started, ({ cluster }) => {
    const gaps: Array<MessageGap> = []
    return Stream.runForEach(cluster.messageGaps, (gap) => Effect.sync(() => void gaps.push(gap))).pipe(
      Effect.forkScoped({ startImmediately: true }),
      Effect.as(gaps)
    )
  })

describe("messageGaps", () => {
  it.effect("reports a broken link to both nodes, even if neither was down", () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(["a", "b", "c"])
      const gaps = yield* gapsOf(started)
      yield* TestClock.adjust("10 seconds")
      const cutAt = yield* Clock.currentTimeMillis
      yield* network.cut("a", "b")
      yield* until(
        "a and b are notified",
        Effect.sync(() => gaps[0]?.length === 1 && gaps[1]?.length === 1)
      )
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(
        gaps.map((each) => each.map(({ member }) => String(member))),
        [["b@b"], ["a@a"], []]
      )
      for (const { since } of gaps.flat()) assert.isTrue(since <= cutAt && since >= cutAt - 2_000, `${cutAt - since}`)
      for (const { events } of started)
        assert.notInclude(
          events.map(({ _tag }) => _tag),
          "Down"
        )
    })
  )

  it.effect("reports a partition from its start, once the members are up again", () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(["a", "b", "c"])
      const gaps = yield* gapsOf(started)
      yield* TestClock.adjust("10 seconds")
      const cutAt = yield* Clock.currentTimeMillis
      yield* network.partition([["c"]])
      yield* until("c is down", allSee(started.slice(0, 2), ["a", "b"]))
      assert.isEmpty(gaps.flat())
      yield* network.heal
      yield* until("a full mesh", allSee(started, ["a", "b", "c"]))
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual(
        gaps.map((each) => each.map(({ member }) => String(member)).toSorted()),
        [["c@c"], ["c@c"], ["a@a", "b@b"]]
      )
      for (const { since } of gaps.flat()) assert.isTrue(since <= cutAt && since >= cutAt - 2_000, `${cutAt - since}`)
    })
  )

  it.effect("reports nothing while nodes start, replace links, leave and restart", () =>
    Effect.gen(function* () {
      const names = Array.from({ length: 8 }, (_, index) => `n${index}`)
      const world = yield* makeWorld()
      const started: Array<TestNode> = []
      const gaps: Array<ReadonlyArray<MessageGap>> = []
      for (const name of names) {
        const node = yield* world.start(name, { peers: names })
        started.push(node)
        gaps.push(...(yield* gapsOf([node])))
      }
      yield* until("a full mesh", allSee(started, names))
      yield* TestClock.adjust("10 seconds")
      yield* (started[7] as TestNode).stop
      yield* until("one has left", allSee(started.slice(0, 7), names.slice(0, 7)))
      const again = yield* world.start("n7", { peers: names })
      yield* until("a full mesh again", allSee([...started.slice(0, 7), again], names))
      yield* TestClock.adjust("10 seconds")
      assert.isEmpty(gaps.flat())
    })
  )
})
