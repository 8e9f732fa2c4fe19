/** The node of a pod. */
import * as Cluster from "@gc/core/Cluster"
import * as Dns from "@gc/discovery-dns"
import * as Tcp from "@gc/transport-tcp"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { serveHealth } from "./health.ts"
import { checkVariables, healthPort } from "./settings.ts"

const ClusterLive = Cluster.layerEnvironment({ discovery: [Dns.plugin], transport: [Tcp.plugin] })

/** Joins the cluster, and leaves when the scope closes. `/healthz` shows the phase. */
export const join = Effect.gen(function* () {
  yield* checkVariables(process.env)
  const health = yield* serveHealth(yield* healthPort)
  const cluster = Context.get(yield* Layer.build(ClusterLive), Cluster.Cluster)
  yield* Effect.addFinalizer(() => Effect.sync(health.onLeaving))
  health.onJoined(cluster)
  return cluster
})
