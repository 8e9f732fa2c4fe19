// An Effect app closes a wrapper that has a server, and keeps running until a promise rejects.
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { make } from "@gc/node/effect"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, Redacted } from "effect"
import { createServer } from "node:http"

const ClusterLive = Cluster.layer({ cluster: "tests", cookie: Redacted.make(`hex:${"5a".repeat(32)}`) }).pipe(
  Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)
const serve = Effect.map(make, (cluster) => cluster.closeOnShutdown(createServer()))
await Effect.runPromise(Effect.provide(Effect.scoped(serve), ClusterLive))
void Promise.reject(new Error("the pool is exhausted"))
