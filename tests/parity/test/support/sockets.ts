/** Nodes with real sockets, for the situations that are about how an app starts and stops. */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import * as Field from "@gc/core/Field"
import * as Peer from "@gc/core/Peer"
import * as Plugin from "@gc/core/Plugin"
import * as Static from "@gc/discovery-static"
import { type Configuration, join, type JoinOptions } from "@gc/node"
import * as Tcp from "@gc/transport-tcp"
import * as Ws from "@gc/transport-ws"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as ManagedRuntime from "effect/ManagedRuntime"
import * as Scope from "effect/Scope"
import { onTestFinished, vi } from "vitest"
import { makeLog } from "./logs.ts"
import type { Api, Code } from "./situations.ts"

export const cookie = `hex:${"5a".repeat(32)}`

export interface App {
  readonly logs: ReadonlyArray<string>
  readonly name: string
  readonly addresses: ReadonlyArray<string>
  readonly on: <A>(code: Code<A>) => Promise<A>
  readonly stop: () => Promise<void>
}

/** How an app joins: the arguments of `join()`, and a layer. */
interface Joining {
  readonly node: readonly [configuration?: Configuration | string | undefined, options?: JoinOptions]
  readonly effect: Layer.Layer<Cluster.Cluster, unknown>
}

/** Starts an app that stops after the test. */
export const launch = async (api: Api, { effect, node: [configuration, options] }: Joining): Promise<App> => {
  const { layer, lines: logs, log } = makeLog()
  if (api === "node") {
    const cluster = await join(configuration, { signals: false, log, ...options })
    onTestFinished(() => cluster.leave())
    return { ...cluster.self, logs, on: async ({ node }) => node(cluster), stop: () => cluster.leave() }
  }
  // Effect's default provider keeps the variables of its first use.
  const settings = Layer.merge(layer, ConfigProvider.layer(ConfigProvider.fromEnv()))
  const ownScope = Layer.effect(Scope.Scope, Effect.scope)
  const runtime = ManagedRuntime.make(ownScope.pipe(Layer.provideMerge(effect), Layer.provideMerge(settings)))
  const stop = (): Promise<void> => runtime.dispose()
  onTestFinished(stop)
  const { self } = await runtime.runPromise(Cluster.Cluster)
  const addresses = self.addresses.map(Address.format)
  return { name: self.name, addresses, logs, on: (code) => runtime.runPromise(code.effect), stop }
}

/** A discovery for both APIs, which calls `lookup`. Its layer runs `onClose` when it closes. */
export const discoveryOf = (
  lookup: () => Promise<ReadonlyArray<string>>,
  onClose: Effect.Effect<void> = Effect.void
): { readonly layer: Layer.Layer<Discovery.Discovery>; readonly plugin: Plugin.DiscoveryPlugin } => {
  const peers = Effect.map(Effect.promise(lookup), (all) =>
    all.map((each) => Peer.fromAddress(Address.parseUnsafe(each)))
  )
  const source = Effect.succeed(Discovery.poll({ name: "own", lookup: () => peers }))
  const layer = Layer.effect(
    Discovery.Discovery,
    Effect.acquireRelease(source, () => onClose)
  )
  return { layer, plugin: Plugin.discovery({ key: "own", options: Field.struct({}), layer: () => layer }) }
}

export const plugins: Plugin.Plugins = { discovery: [Static.plugin], transport: [Tcp.plugin] }

interface Settings extends Pick<JoinOptions, "admit" | "replace" | "settle"> {
  readonly options?: {
    readonly cluster?: string
    readonly cookie?: string
    readonly node?: string
    readonly refreshInterval?: number
  }
  readonly port?: number
  readonly transport?: "tcp" | "ws"
  readonly discovery?: ReturnType<typeof discoveryOf>
}

/** Starts an app on loopback, with `join({ … })` or with `Cluster.layer`. `options` replaces the test's cookie. */
export const start = (
  api: Api,
  seeds: ReadonlyArray<Pick<App, "addresses">> = [],
  { discovery, options = { cookie }, port = 0, transport = "tcp", ...joinOptions }: Settings = {}
): Promise<App> => {
  const { layer, plugin } = discovery ?? discoveryOf(async () => seeds.flatMap(({ addresses }) => addresses))
  const [shared, listen] = [
    { cluster: "parity", ...options },
    { host: "127.0.0.1", port }
  ]
  const configuration = { ...shared, transport: { [transport]: listen }, discovery: { own: {} } } as Configuration
  return launch(api, {
    node: [configuration, { plugins: [plugin], ...joinOptions }],
    effect: Layer.provide(Cluster.layer({ ...shared, admit: joinOptions.admit }), [
      layer,
      { tcp: Tcp, ws: Ws }[transport].layer(listen)
    ])
  })
}

export const memberCount: Code<number> = {
  node: ({ members }) => members.length,
  effect: Cluster.Cluster.use((cluster) => Effect.map(cluster.members, ({ length }) => length))
}

/** Waits until the node has tried its peers, and returns how many members it has. */
export const membersAfterDiscovery: Code<number> = {
  node: async (cluster) => {
    const isRefused = () => cluster.peers().some(({ failure }) => failure?.reason === "wrong_cookie")
    await vi.waitUntil(() => cluster.isReady || isRefused(), 40_000)
    return memberCount.node(cluster)
  },
  effect: Effect.andThen(
    Cluster.Cluster.use((cluster) => cluster.awaitDiscovery({ timeout: "30 seconds" })),
    memberCount.effect
  )
}
