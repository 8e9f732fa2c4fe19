import { assert, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"

it.effect("nodes form a cluster although their clock shows a fraction of a millisecond", () =>
  Effect.gen(function* () {
    yield* TestClock.setTime(1_000.5)
    const { nodes } = yield* TestNodes.make(["a", "b"])
    assert.lengthOf(yield* nodes.a.cluster.members, 2)
  })
)
