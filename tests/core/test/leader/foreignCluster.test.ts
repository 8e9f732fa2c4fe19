import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import { logTo } from "@gc/harness/logs"
import { TestNodes } from "@gc/testkit"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"

describe("a job", () => {
  it.effect.each([
    ["without a warning on a node of this", 0],
    ["with a warning on a node of another", 1]
  ] as const)("runs %s copy of core", ([, warnings]) =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a"])
      const { cluster } = nodes.a
      const lines: Array<string> = []
      const started = yield* Deferred.make<void>()
      yield* Leader.run("report", Effect.andThen(Deferred.succeed(started, undefined), Effect.never)).pipe(
        // Each copy recognises its own nodes by the identity of `self`.
        Effect.provideService(Cluster, warnings === 0 ? cluster : { ...cluster, self: { ...cluster.self } }),
        Effect.provide(logTo(lines)),
        Effect.forkScoped
      )
      yield* run(Deferred.await(started))
      assert.lengthOf(
        lines.filter((line) => /report.*@gc\/core/.test(line)),
        warnings
      )
    })
  )
})
