import { assert, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"

it.effect("Cluster.layerEnvironment asks for the plugin if it gets the discovery's layer", () =>
  Effect.gen(function* () {
    const error = yield* Effect.flip(Layer.build(Cluster.layerEnvironment({ discovery: [Static.layer([]) as never] })))
    assert.include(error.message, 'option "discovery" is a layer: expected a list of plugins')
  })
)
