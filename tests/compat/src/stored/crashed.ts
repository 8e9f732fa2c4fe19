/**
 * A node with one persisted message: `node crashed.ts DATABASE [leave]`, where DATABASE is the URL of a PostgreSQL or the path of a SQLite
 * file. With `leave`, the message's handler kills the process.
 */
import * as PgClient from "@effect/sql-pg/PgClient"
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Redacted from "effect/Redacted"
import type { SqlClient } from "effect/sql/SqlClient"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Rpc from "effect/rpc/Rpc"

const [database = "", leave] = process.argv.slice(2)

const Importer = Entity.make("Importer", [
  Rpc.make("Import", { payload: {}, primaryKey: () => "once" }).annotate(ClusterSchema.Persisted, true)
])
const ImporterLive = Importer.toLayer({
  Import: () => Effect.sync(() => void (leave !== undefined && process.kill(process.pid, "SIGKILL")))
})

const ClusterLive = Cluster.layer({ cluster: "shop", cookie: `hex:${"5a".repeat(32)}` }).pipe(
  Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)
const DatabaseLive: Layer.Layer<SqlClient, unknown> = database.includes("://")
  ? PgClient.layer({ url: Redacted.make(database) })
  : SqliteClient.layer({ filename: database })
const Live = ImporterLive.pipe(
  Layer.provideMerge(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 20 } })),
  Layer.provide(DatabaseLive),
  Layer.provide(ClusterLive)
)

const program = Effect.flatMap(Importer.client, (importer) => importer("café/1").Import({}))

Program.run(Effect.provide(program, Live).pipe(Effect.timeout("100 seconds")))
