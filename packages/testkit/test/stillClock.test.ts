import { assert, it } from "@effect/vitest"
import * as Channel from "@gc/core/Channel"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Clock from "effect/Clock"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"

class Jobs extends Channel.Service<Jobs>()("Jobs", { name: "jobs", schema: Schema.String }) {}

it.effect("a test can close the scope of a busy reader while its clock stands still", () =>
  Effect.gen(function* () {
    const { nodes, run } = yield* TestNodes.make(["a", "b"], { cluster: { drainTimeout: "50 millis" } })
    const started = yield* Deferred.make<void>()
    const reader = Jobs.layerHandler(() => Effect.andThen(Deferred.succeed(started, undefined), Effect.never))
    const untilBusy = Effect.gen(function* () {
      yield* run(Layer.build(Layer.provide(reader, Jobs.layer)))
      const jobs = yield* Effect.provideService(Channel.make("jobs", Schema.String), Cluster.Cluster, nodes.b.cluster)
      yield* run(Effect.andThen(jobs.broadcast("import"), Deferred.await(started)))
      return yield* Clock.currentTimeMillis
    })
    const closedAt = yield* Effect.scoped(Effect.provideService(untilBusy, Cluster.Cluster, nodes.a.cluster))
    assert.strictEqual(yield* Clock.currentTimeMillis, closedAt)
  })
)
