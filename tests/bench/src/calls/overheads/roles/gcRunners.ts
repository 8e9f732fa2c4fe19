/** Entities on two nodes of gc. */
import * as EffectCluster from "@gc/effect-cluster"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { startEffectPair } from "../../../cluster/roles/effectPair.ts"
import { serveEntityTurns, shardingConfig } from "./entityTurns.ts"

serveEntityTurns(
  Effect.flatMap(startEffectPair, ({ caller, server }) =>
    Effect.all([
      Effect.provide(Layer.build(Layer.fresh(EffectCluster.layer({ shardingConfig }))), server),
      Effect.provide(Layer.build(Layer.fresh(EffectCluster.layerClientOnly({ shardingConfig }))), caller)
    ])
  )
)
