/**
 * This auction house runs on any number of servers. The README in this folder explains how it works.
 *
 *     GC_CLUSTER=auctions GC_DISCOVERY_EPMD='{}' GC_TRANSPORT_TCP_HOST=127.0.0.1 GC_TRANSPORT_TCP_PORT=0 PORT=3001 node main.ts
 */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import * as PgClient from "@effect/sql-pg/PgClient"
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { Cluster, Program, Readiness } from "@gc/core"
import * as Dns from "@gc/discovery-dns"
import * as Epmd from "@gc/discovery-epmd"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as Tcp from "@gc/transport-tcp"
import { ByteSize, Config, Effect, Layer, Option } from "effect"
import { HttpRouter, HttpServerRequest } from "effect/http"
import type { SqlClient, SqlError } from "effect/sql"
import { createServer } from "node:http"
import { AuctionLive } from "./auction.ts"
import { ReportLive } from "./report.ts"
import { RoutesLive } from "./routes.ts"

const ClusterLive = Cluster.layerEnvironment({
  discovery: [Dns.plugin, Epmd.plugin, Static.plugin],
  transport: [Tcp.plugin]
})

/** Uses PostgreSQL if `DATABASE_URL` is set, and otherwise a SQLite file, which only works on one machine. */
const DatabaseLive = Layer.unwrap(
  Effect.map(
    Config.option(Config.Redacted("DATABASE_URL")),
    (url): Layer.Layer<SqlClient.SqlClient, SqlError.SqlError> =>
      Option.isSome(url) ? PgClient.layer({ url: url.value }) : SqliteClient.layer({ filename: "auctions.sqlite" })
  )
)

const ServerLive = NodeHttpServer.layerConfig(createServer, {
  host: Config.withDefault(Config.String("HOST"), "127.0.0.1"),
  port: Config.withDefault(Config.Int("PORT"), 3000),
  gracefulShutdownTimeout: Config.succeed("2 seconds")
})

/** By default, Effect reads a request's body into memory however large it is. */
const BodyLimit = Layer.succeed(HttpServerRequest.MaxBodySize, ByteSize.kibibytes(100))

const HttpLive = HttpRouter.serve(RoutesLive, { disableLogger: true }).pipe(Layer.provide([ServerLive, BodyLimit]))

// These layers start from bottom to top, and stop from top to bottom.
const AppLive = Readiness.around(HttpLive, { drainDelay: "3 seconds" }).pipe(
  Layer.provide(ReportLive),
  Layer.provide(AuctionLive),
  Layer.provide(EffectCluster.layer()),
  Layer.provide([ClusterLive, DatabaseLive])
)

Program.run(Layer.launch(AppLive))
