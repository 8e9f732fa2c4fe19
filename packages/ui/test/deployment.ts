/** Nodes on a simulated network that, unlike those of `TestNodes`, can have generated names and a discovery that forgets them. */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import { Discovery } from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import { Entropy } from "@gc/core/unstable/Machine"
import { TestDiscovery, TestNodes } from "@gc/testkit"
import * as SeededEntropy from "@gc/testkit/unstable/SeededEntropy"
import * as Clock from "effect/Clock"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import * as Scope from "effect/Scope"
import { gatedClock } from "../../testkit/src/internal/hostClock.ts"

export interface Deployment {
  readonly names: "fixed" | "generated"
  /** A list always has the addresses of all hosts. A registry, such as epmd, only has the nodes that are running. */
  readonly discovery: "list" | "registry"
}

export const cookie = `hex:${"00".repeat(32)}`

const port = 4370

/** Starts a node on each host. */
export const deploy = Effect.fnUntraced(function* (
  hosts: ReadonlyArray<string>,
  seed: number,
  { discovery, names }: Deployment
) {
  const { network, run } = yield* TestNodes.make([], { network: { seed, jitter: "5 millis" } })
  const addressOf = (host: string) => Address.make("memory", host, port)
  const peers = discovery === "list" ? hosts.map((host) => Peer.fromAddress(addressOf(host))) : []
  const { set, source } = yield* TestDiscovery.make({ peers })
  const registered = new Map<string, Peer.Peer>()
  const register = (change: () => unknown) =>
    discovery === "list" ? Effect.void : Effect.flatMap(Effect.sync(change), () => set([...registered.values()]))
  const all = yield* Scope.make("parallel")
  yield* Effect.addFinalizer(() => run(Scope.close(all, Exit.void)))
  const running = new Map<string, Omit<TestNodes.TestNode, "cluster"> & { readonly name: string }>()
  const killed = new Set<string>()
  let starts = 0

  const start = Effect.fnUntraced(function* (host: string) {
    if (killed.delete(host)) yield* network.restart(host)
    const alive = Latch.makeUnsafe(true)
    const ofHost = network.transport(host, { port })
    const services = Context.make(Clock.Clock, gatedClock(network.clock(host), alive.await)).pipe(
      Context.add(Entropy, SeededEntropy.make(`${seed} ${++starts}`)),
      Context.add(Discovery, source),
      Context.add(Transport, {
        ...ofHost,
        listen: (...given) => Effect.andThen(alive.await, ofHost.listen(...given)),
        dial: (...given) => Effect.andThen(alive.await, ofHost.dial(...given))
      })
    )
    const scope = yield* Scope.fork(all, "sequential")
    yield* Scope.addFinalizer(all, Effect.andThen(alive.open, network.resume(host)))
    const options = { cluster: "test", cookie, ...(names === "fixed" && { node: `node@${host}` }) }
    const cluster = yield* Cluster.make(options).pipe(Effect.provideContext(services), Scope.provide(scope), run)
    const { name } = cluster.self
    yield* register(() => registered.set(host, { name, address: addressOf(host) }))
    const unregister = register(() => registered.delete(host))
    running.set(host, {
      name,
      build: (layer) =>
        Layer.buildWithScope(Layer.fresh(layer), scope).pipe(
          Effect.provideService(Cluster.Cluster, cluster),
          Effect.provideContext(services),
          run
        ),
      stop: Effect.andThen(run(Scope.close(scope, Exit.void)), unregister),
      kill: Effect.all([Effect.sync(() => killed.add(host)), alive.close, network.kill(host), unregister], {
        discard: true
      })
    })
    return cluster
  })

  for (const host of hosts) network.transport(host, { port })
  for (const cluster of yield* Effect.forEach(hosts, start)) yield* run(cluster.awaitMembers(hosts.length))
  return { discovery: source, network, run, running, start }
})
