/** Checks `refusedCalls.ts` with a workflow that calls an entity just after its node has begun to stop. */
import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as Cause from "effect/Cause"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import type { Sharding } from "effect/cluster/Sharding"
import * as Context from "effect/Context"
import * as Deferred from "effect/Deferred"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import type * as Scope from "effect/Scope"
import * as Activity from "effect/workflow/Activity"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine, type WorkflowInstance } from "effect/workflow/WorkflowEngine"
import * as EffectCluster from "../src/index.ts"
import { effectLayers } from "./endings/effectLayers.ts"
import type { Layers } from "./endings/play.ts"
import { assertFault } from "./support/effectFaults.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

type Body = Effect.Effect<void, string, Sharding | WorkflowEngine | WorkflowInstance | Scope.Scope>
type BodyOf = (call: Effect.Effect<void, { readonly _tag: string }, Sharding>) => Body

const Stock = Entity.make("Stock", [Rpc.make("Change")])
const Order = Workflow.make("Order", { payload: {}, error: Schema.String, idempotencyKey: () => "" })

/** Stops the first node before the call, and returns the workflow's end on the second with the number of handled calls. */
const deployDuring = Effect.fnUntraced(function* (bodyOf: BodyOf, layers: Layers = EffectCluster) {
  const { nodes, run } = yield* TestNodes.make(["a", "b"])
  const begun = yield* Deferred.make<void>()
  let changes = 0
  const change = Effect.flatMap(Stock.client, (stock) => stock("apples").Change())
  const call = Effect.andThen(Deferred.succeed(begun, undefined), Effect.delay(change, 500))
  const app = Order.toLayer(() => bodyOf(call)).pipe(
    Layer.merge(Stock.toLayer({ Change: () => Effect.sync(() => void changes++) })),
    Layer.provideMerge(ClusterWorkflowEngine.layer),
    Layer.provide(layers.layer(settings()))
  )
  const engineOn = (node: TestNodes.TestNode) => Effect.map(node.build(app), Context.get(WorkflowEngine))
  const execution = { executionId: "order", payload: {} }
  const first = yield* engineOn(nodes.a)
  yield* run(Effect.andThen(first.execute(Order, { ...execution, discard: true }), Deferred.await(begun)))
  yield* nodes.a.stop
  const exit = yield* run(Effect.exit((yield* engineOn(nodes.b)).execute(Order, execution)))
  return [
    Exit.isSuccess(exit)
      ? "succeeded"
      : Cause.prettyErrors(exit.cause)
          .map(({ message }) => message)
          .join(),
    changes
  ]
})

const step = (name: string, execute: Body) => Activity.make({ name, error: Schema.String, execute })
const declined = (undo: Body) =>
  Effect.andThen(
    Workflow.withCompensation(step("Reserve", Effect.void), () => Effect.orDie(undo)),
    step("Pay", Effect.fail("declined"))
  )

describe.for<readonly [string, BodyOf, string]>([
  ["an activity dies of it", (call) => step("Reserve", Effect.orDie(call)), "succeeded"],
  [
    "an activity fails with an error of its own",
    (call) =>
      step(
        "Reserve",
        Effect.mapError(call, () => "no stock")
      ),
    "succeeded"
  ],
  [
    "an activity inside an activity dies of it",
    (call) => step("Order", step("Reserve", Effect.orDie(call))),
    "succeeded"
  ],
  ["a compensation dies of it", (call) => declined(Effect.orDie(call)), "declined"],
  ["the activity of a compensation dies of it", (call) => declined(step("Release", Effect.orDie(call))), "declined"]
])("refusedCalls.ts: a stopping node refuses a call, and %s", ([, bodyOf, end]) => {
  it.effect("shows on Effect's own layers until Effect fixes it", (context) =>
    withLog(() =>
      Effect.map(deployDuring(bodyOf, effectLayers), (result) =>
        assertFault(context, { hasShown: result[1] === 0, detail: result.join() })
      )
    )
  )

  it.effect("is corrected", () =>
    withLog(() => Effect.map(deployDuring(bodyOf), (result) => assert.deepStrictEqual(result, [end, 1])))
  )
})
