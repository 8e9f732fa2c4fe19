import * as Cluster from "@gc/core/Cluster"
import type { Preset } from "@gc/core/ClusterOptions"
import * as Peer from "@gc/core/Peer"
import * as Discovery from "@gc/core/Discovery"
import { Transport } from "@gc/core/Transport"
import { SimulatedNetwork } from "@gc/testkit"
import * as Address from "@gc/core/Address"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"

/** The cookie is a raw key, because deriving one from a passphrase is slow. */
const cookie = `hex:${"0123456789abcdef".repeat(4)}`

/** A node in a test, from its start until it stops. */
export interface TestNode {
  readonly name: string
  readonly cluster: Cluster.Service
  /** Runs an effect with the cluster and the clock of this node. */
  readonly run: <A, E, R>(
    effect: Effect.Effect<A, E, R | Cluster.Cluster>
  ) => Effect.Effect<A, E, Exclude<R, Cluster.Cluster>>
  /** Leaves the cluster. */
  readonly stop: Effect.Effect<void>
}

/** Starts nodes that list each other, in a simulated network. Each has the clock of its host, which stops while the host is paused. */
export const makeNodes = (...names: ReadonlyArray<string>) => makeNodesWith("test", ...names)

/** Does what `makeNodes` does, with the given preset for the failure detector. */
export const makeNodesWith = Effect.fnUntraced(function* (detector: Preset, ...names: ReadonlyArray<string>) {
  const network = yield* SimulatedNetwork.make({ latency: "1 millis" })
  const peers = names.map((name) => Peer.fromAddress(Address.make("memory", name, 4370)))
  const source: Discovery.Source = {
    name: "list",
    looks: () => Stream.concat(Stream.make({ _tag: "Peers", source: "list", peers }), Stream.never)
  }
  /** The warnings and errors of all nodes. */
  const warnings: Array<string> = []
  const logger = Logger.make(({ message }) => void warnings.push(String(message)))
  const start = Effect.fnUntraced(function* (name: string) {
    const scope = yield* Scope.fork(yield* Effect.scope)
    const transport = network.transport(name, { port: 4370 })
    const clock = network.clock(name)
    const cluster = yield* Cluster.make({ cluster: "shop", node: `${name}@${name}`, cookie, detector }).pipe(
      Effect.provideService(Transport, transport),
      Effect.provideService(Clock.Clock, clock),
      Effect.provideService(Discovery.Discovery, source),
      Effect.provideService(References.MinimumLogLevel, "Warn"),
      Effect.provideService(Logger.CurrentLoggers, new Set([logger])),
      Scope.provide(scope)
    )
    const node: TestNode = {
      name: `${name}@${name}`,
      cluster,
      run: (effect) =>
        effect.pipe(
          Effect.provideService(Cluster.Cluster, cluster),
          Effect.provideService(Clock.Clock, clock)
        ) as never,
      stop: Scope.close(scope, Exit.void)
    }
    return node
  })
  const nodes = yield* Effect.forEach(names, start)
  for (const { cluster } of nodes) yield* cluster.awaitMembers(names.length)
  return { network, nodes, start, warnings }
})

/** Starts nodes as `makeNodesWith` does, and advances the test clock until they have joined. */
export const makeVirtualNodes = Effect.fnUntraced(function* (detector: Preset, ...names: ReadonlyArray<string>) {
  const starting = yield* Effect.forkChild(makeNodesWith(detector, ...names))
  yield* TestClock.adjust("5 seconds")
  return yield* Fiber.join(starting)
})
