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

export const startEffectServer = (name: string, security: Security): ReturnType<typeof start> =>
  start(name, [], security)

/** Starts a node that lists these servers, and waits until it sees all of them. */
export const startEffectCaller = Effect.fnUntraced(function* (
  servers: ReadonlyArray<Context.Context<Cluster.Cluster>>,
  security: Security
) {
  const peers = servers.map((server) => `127.0.0.1:${Context.get(server, Cluster.Cluster).self.addresses[0]?.port}`)
  const caller = yield* start("caller", peers, security)
  yield* Context.get(caller, Cluster.Cluster).awaitMembers(servers.length + 1)
  return caller
})

/** Starts two nodes of the Effect API, and waits until the caller sees the server. */
export const startEffectPairWith = Effect.fnUntraced(function* (security: Security) {
  const server = yield* startEffectServer("server", security)
  return { caller: yield* startEffectCaller([server], security), server }
})

export const startEffectPair = startEffectPairWith("psk")
