import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"

const start = (name: string, peers: ReadonlyArray<string>) =>
  Layer.build(
    Cluster.layer({
      cluster: "bench",
      node: `${name}@127.0.0.1`,
      detector: "wan",
      cookie: `hex:${"5a".repeat(32)}`
    }).pipe(Layer.provide([Static.layer(peers), Tcp.layer({ host: "127.0.0.1", port: 0 })]))
  )

/** Starts two nodes of the Effect API on TLS, and waits until the caller sees the server. */
export const startEffectPair = Effect.gen(function* () {
  const server = yield* start("server", [])
  const { self } = Context.get(server, Cluster.Cluster)
  const caller = yield* start("caller", [`127.0.0.1:${self.addresses[0]?.port}`])
  yield* Context.get(caller, Cluster.Cluster).awaitMembers(2)
  return { caller, server }
})
