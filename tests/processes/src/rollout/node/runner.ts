import * as PgClient from "@effect/sql-pg/PgClient"
import * as EffectCluster from "@gc/effect-cluster"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"

/** Lets a node run entities and workflows on the PostgreSQL database at `url`, through its Unix socket if there is one. */
export const layerRunner = (
  { socket, url }: { readonly url: string; readonly socket?: string },
  settings: EffectCluster.Options["shardingConfig"]
) =>
  ClusterWorkflowEngine.layer.pipe(
    Layer.provideMerge(
      EffectCluster.layer({ shardingConfig: { shardsPerGroup: 30, entityMessagePollInterval: 1_000, ...settings } })
    ),
    Layer.provide(PgClient.layer({ url: Redacted.make(url), path: socket, maxConnections: 5 }))
  )
