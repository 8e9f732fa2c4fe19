import type { ChannelError } from "@gc/core/ChannelError"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import type * as Rpc from "effect/rpc/Rpc"
import type * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import type * as ClusterRpc from "../../src/index.ts"

/** The cookie is a raw key, because deriving one from a passphrase is slow. */
const cookie = `hex:${"0123456789abcdef".repeat(4)}`

/** Starts a node on loopback that finds the given ones. */
export const nodeOnSocket = (
  name: string,
  others: ReadonlyArray<Cluster.Service> = [],
  options?: { readonly maxMessageSize: number }
) => {
  const peers = others.flatMap(({ self }) => self.addresses.map(Peer.fromAddress))
  return Cluster.make({ cluster: "linked", node: `${name}@127.0.0.1`, cookie, detector: "test", ...options }).pipe(
    Effect.provide(Tcp.layer({ host: "127.0.0.1", port: 0 })),
    Effect.provideService(Discovery.Discovery, {
      name: "list",
      looks: () => Stream.concat(Stream.make({ _tag: "Peers", source: "list", peers }), Stream.never)
    }),
    Effect.provideService(References.MinimumLogLevel, "Error"),
    Effect.tap((cluster) => cluster.awaitMembers(others.length + 1))
  )
}

/** Starts a server and a client on two nodes that are linked by TCP and TLS. Returns the client. */
export const linked = Effect.fnUntraced(function* <Rpcs extends Rpc.Any, R>(
  server: Layer.Layer<never, ChannelError, Cluster.Cluster>,
  clients: Effect.Effect<ClusterRpc.Clients<Rpcs>, ChannelError, R | Cluster.Cluster | Scope.Scope>
) {
  const serving = yield* nodeOnSocket("server")
  const calling = yield* nodeOnSocket("caller", [serving])
  yield* Effect.provideService(Layer.build(server), Cluster.Cluster, serving)
  const { to } = yield* Effect.provideService(clients, Cluster.Cluster, calling)
  return to(serving.self.name)
})
