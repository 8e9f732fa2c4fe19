import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as Tcp from "@gc/transport-tcp"
import { Layer } from "effect"
import { ClusterWorkflowEngine } from "effect/cluster"

/** Runs workflows on a single node, which has its own database and checks it often for timers that are due. */
export const EngineLive = ClusterWorkflowEngine.layer.pipe(
  Layer.provide(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 1, entityMessagePollInterval: 50 } })),
  Layer.provide(Cluster.layer({ cluster: "shop", cookie: `hex:${"5a".repeat(32)}` })),
  Layer.provide([
    Static.layer([]),
    Tcp.layer({ host: "127.0.0.1", port: 0 }),
    SqliteClient.layer({ filename: ":memory:" })
  ])
)
