import { assert, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"

it.effect.each([0, 1, 2])("a killed node stays dead if its host restarts immediately (seed %i)", (seed) =>
  Effect.gen(function* () {
    const { nodes, run, start } = yield* TestNodes.make(["a", "b", "c"], { network: { seed, latency: 0 } })
    const events: Array<string> = []
    for (const { cluster } of [nodes.a, nodes.c]) {
      yield* Effect.forkScoped(Stream.runForEach(cluster.events, ({ _tag }) => Effect.sync(() => events.push(_tag))))
    }
    yield* run(Effect.sleep("2 seconds"))
    yield* nodes.b.kill
    const { cluster } = yield* start("b")
    yield* run(Effect.sleep("10 seconds"))
    assert.notInclude(events, "NameConflict")
    assert.deepStrictEqual(
      (yield* cluster.members).map(({ state }) => state),
      ["alive", "alive", "alive"]
    )
  })
)
