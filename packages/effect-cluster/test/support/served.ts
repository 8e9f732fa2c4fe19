import { TestNodes } from "@gc/testkit"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as EffectCluster from "../../src/index.ts"
import { settings } from "./virtualNodes.ts"

/** The layers of a node that runs some entities or workflows. */
export const runnerOf = <R>(app: Layer.Layer<never, never, R>) =>
  app.pipe(Layer.provideMerge(ClusterWorkflowEngine.layer), Layer.provideMerge(EffectCluster.layer(settings())))

/** Starts a runner with some entities or workflows, and a node that only calls them. */
export const serve = Effect.fnUntraced(function* <R>(app: Layer.Layer<never, never, R>) {
  const { nodes, run, start } = yield* TestNodes.make(["runner", "client"])
  const local = yield* nodes.runner.build(runnerOf(app))
  const remote = yield* nodes.client.build(
    Layer.provideMerge(ClusterWorkflowEngine.layer, EffectCluster.layerClientOnly(settings()))
  )
  yield* run(Effect.sleep("2 seconds"))
  return { callers: { local, remote }, nodes, run, start }
})
