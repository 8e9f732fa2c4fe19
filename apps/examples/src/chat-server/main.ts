import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { Cluster, Program, Readiness } from "@gc/core"
import * as Epmd from "@gc/discovery-epmd"
import * as Tcp from "@gc/transport-tcp"
import { ByteSize, Layer } from "effect"
import { HttpRouter, HttpServerRequest } from "effect/http"
import { createServer } from "node:http"
import { Routes } from "./routes.ts"
import { Feed, Online, Rooms } from "./services.ts"
import { WorkLive } from "./work.ts"

const ClusterLive = Cluster.layer({ cluster: "chat" }).pipe(
  Layer.provide([Epmd.layer(), Tcp.layer({ port: 0 })])
)

const port = Number(process.argv[2] ?? 3000)
const keepAlive = { keepAlive: true, keepAliveInitialDelay: 15_000 }
const ServerLive = NodeHttpServer.layer(() => createServer(keepAlive), {
  host: "127.0.0.1",
  port,
  gracefulShutdownTimeout: "5 seconds"
})
const BodyLimit = Layer.succeed(
  HttpServerRequest.MaxBodySize,
  ByteSize.kibibytes(100)
)
const HttpLive = HttpRouter.serve(Routes).pipe(
  Layer.provide([ServerLive, BodyLimit])
)

const AppLive = Readiness.around(HttpLive).pipe(
  Layer.provide(WorkLive),
  Layer.provide([Rooms.layer, Feed.layer, Online.layer]),
  Layer.provide(ClusterLive)
)

Program.run(Layer.launch(AppLive))
