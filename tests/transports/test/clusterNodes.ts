import { assert } from "@effect/vitest"
import type * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import * as Discovery from "@gc/core/Discovery"
import * as Peer from "@gc/core/Peer"
import { type SecurityMode, Transport } from "@gc/core/Transport"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import type { TransportUnderTest } from "./transportUnderTest.ts"
import { until } from "./support.ts"

export const cookie = `hex:${"0123456789abcdef".repeat(4)}`

/** A running node on loopback. */
export interface Node {
  readonly cluster: Cluster.Service
  readonly address: Address.Address
  readonly events: ReadonlyArray<ClusterEvent>
  readonly stop: Effect.Effect<void>
}

export type Settings = Partial<Cluster.Options> & {
  readonly peers?: ReadonlyArray<Address.Address>
  readonly transport?: Transport["Service"]
}

/** Starts a node on loopback with these peers. */
export const start = Effect.fnUntraced(function* (subject: TransportUnderTest, name: string, settings: Settings = {}) {
  const { peers = [], transport = subject.make({ host: "127.0.0.1", port: 0 }), ...options } = settings
  const scope = yield* Scope.fork(yield* Effect.scope)
  const source = Discovery.poll({ name: "list", lookup: () => Effect.succeed(peers.map(Peer.fromAddress)) })
  const cluster = yield* Cluster.make({
    cluster: "test",
    node: `${name}@127.0.0.1`,
    cookie,
    detector: "test",
    refreshInterval: "100 millis",
    ...options
  }).pipe(
    Effect.provideService(Transport, transport),
    Effect.provideService(Discovery.Discovery, source),
    Effect.updateService(References.MinimumLogLevel, (level) => (level === "Info" ? "Error" : level)),
    Scope.provide(scope)
  )
  const events: Array<ClusterEvent> = []
  yield* Stream.runForEach(cluster.events, (event) => Effect.sync(() => void events.push(event))).pipe(
    Effect.forkIn(scope)
  )
  const [address] = cluster.self.addresses
  assert.isDefined(address)
  const node: Node = { cluster, address: address!, events, stop: Scope.close(scope, Exit.void) }
  return node
})

const namesOf = (names: ReadonlyArray<string>) => names.toSorted().join()

/** Waits until a node has exactly these members, including itself. `names` are the parts before the `@`. */
export const sees = (node: Node, ...names: ReadonlyArray<string>) =>
  until(
    () => namesOf(Effect.runSync(node.cluster.members).map(({ name }) => name.split("@")[0] ?? "")) === namesOf(names)
  )

/**
 * Starts two nodes, and waits until each is a member for the other. `isUndisturbed` fails if there were further events.
 */
export const healthy = Effect.fnUntraced(function* (subject: TransportUnderTest, security: SecurityMode = "plain") {
  const a = yield* start(subject, "a", { security })
  const b = yield* start(subject, "b", { security, peers: [a.address] })
  yield* sees(a, "a", "b")
  yield* sees(b, "a", "b")
  const isUndisturbed = Effect.sync(() => {
    for (const { events } of [a, b]) {
      const names = events.map((event) => `${event._tag} ${event.member.name}`)
      assert.deepStrictEqual(names.toSorted(), ["Up a@127.0.0.1", "Up b@127.0.0.1"])
    }
  })
  return { a, b, isUndisturbed }
})
