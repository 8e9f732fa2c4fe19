/** Nodes on loopback, in both APIs. */
import { Cluster, type Discovery, Peer, type Transport } from "@gc/core"
import * as Static from "@gc/discovery-static"
import { type Configuration, join, type JoinOptions } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Layer, Logger, type Scope } from "effect"

export const cookie = `hex:${"0c".repeat(32)}`

export const onLoopback = { host: "127.0.0.1", port: 0 }

/** Starts a node of `@gc/node`, which only finds others if `more` has a discovery. */
export const joinAs = (name: string, more: Partial<Configuration> = {}, options: JoinOptions = {}) =>
  join(
    { cluster: "shop", node: `${name}@127.0.0.1`, cookie, transport: { tcp: onLoopback }, ...more },
    { log: () => {}, ...options }
  )

/** The layers with which a node of the Effect API connects to some others. */
export const seededBy = (...seeds: ReadonlyArray<Cluster.Service>) =>
  Layer.merge(Static.layer(seeds.flatMap(({ self }) => self.addresses.map(Peer.fromAddress))), Tcp.layer(onLoopback))

/** Starts a node of the Effect API, which leaves when the scope closes. */
export const startAs = <E>(name: string, below: Layer.Layer<Discovery.Discovery | Transport.Transport, E>) =>
  Cluster.layer({ cluster: "shop", node: `${name}@127.0.0.1`, cookie }).pipe(
    Layer.provide(below),
    Layer.fresh,
    Layer.build,
    Effect.map(Context.get(Cluster.Cluster))
  )

/** Runs an effect without logs, in a scope of its own. */
export const runQuietly = <A, E>(effect: Effect.Effect<A, E, Scope.Scope>): Promise<A> =>
  Effect.runPromise(Effect.provide(Effect.scoped(effect), Logger.layer([])))
