import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"

type Security = "psk" | "plain"

const start = (name: string, peers: ReadonlyArray<string>, security: Security) =>
  Layer.build(
    Cluster.layer({
      cluster: "bench",
      node: `${name}@127.0.0.1`,
      detector: "wan",
      security,
      cookie: `hex:${"5a".repeat(32)}`
    }).pipe(Layer.provide([Static.layer(peers), Tcp.layer({ host: "127.0.0.1", port: 0 })]))
  )

/** Starts two nodes of the Effect API, and waits until the caller sees the server. */
export const startEffectPairWith = Effect.fnUntraced(function* (security: Security) {
  const server = yield* start("server", [], security)
  const { self } = Context.get(server, Cluster.Cluster)
  const caller = yield* start("caller", [`127.0.0.1:${self.addresses[0]?.port}`], security)
  yield* Context.get(caller, Cluster.Cluster).awaitMembers(2)
  return { caller, server }
})

export const startEffectPair = startEffectPairWith("psk")
