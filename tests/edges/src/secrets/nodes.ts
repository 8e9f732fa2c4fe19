/** Set-ups of nodes and observers. Their options are in force if a friend can connect, and no stranger can. */
import { Address, Cluster, Configuration, Discovery, Observer, Peer } from "@gc/core"
import * as Gossip from "@gc/discovery-gossip"
import * as Postgres from "@gc/discovery-postgres"
import * as Redis from "@gc/discovery-redis"
import * as Static from "@gc/discovery-static"
import { join } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import { ConfigProvider, Context, Effect, Layer, Logger, Option, Redacted, Result } from "effect"
import { vi } from "vitest"
import { cookie, otherCookie, pem, type Scene } from "./scene.ts"
import type { Probe, SetUp, Untyped } from "./setUp.ts"

const transports = { tcp: Tcp, ws: Ws }
export type Kind = keyof typeof transports

export const local = { host: "127.0.0.1", port: 0 }
export const own = { cluster: "orders", node: "a@a.test" }
export const plugins = {
  transport: [Tcp.plugin, Ws.plugin],
  discovery: [Static.plugin, Redis.plugin, Postgres.plugin, Gossip.plugin]
}

export const tlsOf = (name: string) => ({
  cert: pem(`${name}.pem`),
  key: Redacted.make(pem(`${name}.key`)),
  ca: pem("ca.pem")
})

export const tlsFilesIn = (scene: Pick<Scene, "file">) => ({
  certFile: scene.file("node.pem", pem("node-a.pem")),
  keyFile: scene.file("node.key", pem("node-a.key")),
  caFile: scene.file("ca.pem", pem("ca.pem"))
})

export const makeNode = (kind: Kind, cluster: Untyped, transport: Untyped, discovery = Discovery.empty) =>
  Cluster.make(cluster).pipe(
    Effect.provide([transports[kind].layer(transport), Layer.succeed(Discovery.Discovery, discovery)])
  )

/** Starts another node, which has neither the scene's log nor its variables. */
const makePeer = (kind: Kind, { transport, ...options }: Untyped) =>
  makeNode(kind, { ...own, node: "b@b.test", ...options }, { ...local, ...transport }).pipe(
    Effect.provide([Logger.layer([]), ConfigProvider.layer(ConfigProvider.fromEnv({ env: {} }))])
  )

const peers = {
  psk: { friend: { cookie }, strangers: [{ cookie: otherCookie }, { cookie, security: "plain" }] },
  mtls: {
    friend: { security: "mtls", transport: { tls: tlsOf("node-b") } },
    strangers: [
      { cookie: otherCookie },
      { security: "mtls", transport: { tls: tlsOf("foreign") } },
      { security: "mtls", transport: { security: "plain" } }
    ]
  },
  plain: { friend: { cookie, security: "plain" }, strangers: [{ cookie: otherCookie, security: "plain" }] },
  admit: { friend: { cookie }, strangers: [{ cookie, node: "c@c.test" }] }
}
export type Guard = keyof typeof peers

/** Also checks that the node has kept its `host`. */
export const probeOf =
  (kind: Kind, guard: Guard, addresses: ReadonlyArray<Address.Address>): Probe =>
  async () => {
    if (addresses.some(({ host }) => host !== local.host)) return false
    const getsIn = (options: Untyped) => {
      const isPlain = (options.transport?.security ?? options.security) === "plain"
      const address = { ...addresses[0]!, ...(isPlain && { protocol: kind }) }
      return makePeer(kind, options).pipe(
        Effect.flatMap((peer) => Effect.isSuccess(peer.connect(Peer.fromAddress(address)))),
        Effect.scoped,
        Effect.runPromise
      )
    }
    for (const stranger of peers[guard].strangers) if (await getsIn(stranger)) return false
    return (await getsIn(peers[guard].friend)) || "refuses everyone"
  }

export const withLayers =
  (kind: Kind, guard: Guard): SetUp["start"] =>
  async (scene, { cluster, transport }) => {
    const { self } = await scene.run(makeNode(kind, cluster, transport))
    return probeOf(kind, guard, self.addresses)
  }

/** An observer must trust the friend, and no node that has another cookie. It only uses its transport once it dials. */
export const asObserver =
  (kind: Kind, guard: Guard): SetUp["start"] =>
  async (scene, { observer: options, transport }) => {
    const observer = await scene.run(Effect.provide(Observer.make(options), transports[kind].layer(transport)))
    const ask = (peer: Untyped) =>
      Effect.flatMap(makePeer(kind, peer), ({ self }) => observer.peers(Peer.fromAddress(self.addresses[0]!)))
    if (await scene.run(Effect.isSuccess(ask({ cookie: otherCookie })))) return async () => false
    await scene.run(ask(peers[guard].friend))
    return async () => true
  }

/** Joins with `@gc/node`. A node that has lost its `log` option writes its warnings to stderr. */
export const joinIn = async (scene: Scene, { configuration, second = secondArgument(scene) }: Untyped) => {
  const stderr = vi.spyOn(process.stderr, "write").mockImplementation((text) => (scene.record("warn", text), true))
  scene.onClose(() => stderr.mockRestore())
  const cluster = await join(configuration, second)
  scene.onClose(() => cluster.leave())
  return cluster
}

export const secondArgument = (scene: Scene) => ({
  signals: false,
  settle: 0,
  log: (entry: { level: string }) => scene.record(entry.level, entry)
})

/** The two ways to start a node from a configuration. Each returns the node's addresses. */
export const readers = {
  "join()": async (scene: Scene, options: Untyped) => {
    const { self } = await joinIn(scene, options)
    return self.addresses.map((address) => Result.getOrThrow(Address.parse(address)))
  },
  "Configuration.layer": async (scene: Scene, { configuration, plugins: offered = plugins }: Untyped) => {
    const found = Option.getOrThrow(await scene.run(Configuration.read(configuration, offered)))
    return Context.get(await scene.run(Layer.build(Configuration.layer(found))), Cluster.Cluster).self.addresses
  }
}
export type Reader = keyof typeof readers
