import { assert, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { ClusterWorkflowEngine, ShardingConfig, SqlMessageStorage } from "effect/cluster"
import * as Digest from "effect/crypto/Digest"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schedule from "effect/Schedule"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import { DurableClock, Workflow } from "effect/workflow"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

// Its caller doesn't ask again in time, so only the storage can tell it of the result.
const Nap = Workflow.make("Nap", {
  payload: {},
  success: Schema.String,
  idempotencyKey: () => "nap",
  suspendedRetrySchedule: Schedule.spaced("1 day")
})

const nap = Effect.as(DurableClock.sleep({ name: "nap", duration: "1 second", inMemoryThreshold: 0 }), "awake")

it.effect("a workflow engine hears of replies if the app provides SqlMessageStorage.layer itself", () =>
  withLog(
    Effect.fnUntraced(function* () {
      yield* TestClock.setTime(Date.UTC(2030, 0))
      const { nodes, run } = yield* TestNodes.make(["a"])
      const app = yield* nodes.a.build(
        Nap.toLayer(() => nap).pipe(
          Layer.provideMerge(ClusterWorkflowEngine.layer),
          Layer.provide(Layer.provide(SqlMessageStorage.layer, [Digest.layerWebCrypto, ShardingConfig.layerDefaults])),
          Layer.provide(EffectCluster.layer(settings({ entityMessagePollInterval: "1 second" })))
        )
      )
      assert.strictEqual(yield* run(Effect.provide(Nap.execute({}), app)), "awake")
    })
  )
)
