import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import type * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { Transport } from "@gc/core/Transport"
import { until } from "@gc/harness/until"
import { TestDiscovery } from "@gc/testkit"
import * as Tcp from "@gc/transport-tcp"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as TestClock from "effect/testing/TestClock"
import { type AddressInfo, createServer } from "node:net"

const host = "127.0.0.1"

/** Ten peers at a port that accepts connections and never replies. */
const silentPeers = Effect.acquireRelease(
  Effect.callback<ReturnType<typeof createServer>>((resume) => {
    const server = createServer((socket) => socket.on("error", () => {}).resume())
    server.listen(0, host, () => resume(Effect.succeed(server)))
  }),
  (server) => Effect.sync(() => server.close())
).pipe(
  Effect.map((server) => {
    const address = Address.make("tcp", host, (server.address() as AddressInfo).port)
    return Array.from({ length: 10 }, (_, index) => ({ name: `s${index}@host` as NodeName.NodeName, address }))
  })
)

/** Waits in real time, while the clock of the nodes stands still. */
const untilLive = (holds: Effect.Effect<boolean>) =>
  TestClock.withLive(until("the dials to settle", () => Effect.delay(holds, 5)))

/** Starts a node, and counts the dials that reach its transport. */
const start = Effect.fnUntraced(function* (
  name: string,
  peers: ReadonlyArray<Peer.Peer>,
  count: { dials: number },
  protocols?: ReadonlyArray<string>
) {
  const tcp = Tcp.make({ host, port: 0 })
  const dial: typeof tcp.dial = (address, security) => {
    count.dials++
    return tcp.dial(address, security)
  }
  const cluster = yield* Cluster.make({ cluster: "test", node: `${name}@host`, cookie: `hex:${"ab".repeat(32)}` }).pipe(
    Effect.provideService(Transport, { ...tcp, dial, protocols: protocols ?? tcp.protocols }),
    Effect.provideService(Discovery.Discovery, (yield* TestDiscovery.make({ peers })).source),
    Effect.provide(Logger.layer([]))
  )
  const dialing = Effect.map(cluster.peers, (all) => all.filter(({ state }) => state === "dialing").length)
  if (peers.length > 0) yield* untilLive(Effect.map(dialing, (each) => each === 4))
  return cluster
})

/** Three nodes that each want to dial four silent peers. */
const crowded = Effect.gen(function* () {
  const [peers, count] = [yield* silentPeers, { dials: 0 }]
  const nodes = yield* Effect.forEach(["a", "b", "c"], (name) => start(name, peers, count))
  yield* untilLive(Effect.sync(() => count.dials >= 4))
  return { peers, count, last: nodes[2] as Cluster.Service }
})

describe("the dial queue that the nodes of a process share", () => {
  it.effect("starts four dials at once, and four more when those have had no reply for 50 ms", () =>
    Effect.gen(function* () {
      const { count } = yield* crowded
      assert.strictEqual(count.dials, 4)
      yield* TestClock.adjust(50)
      yield* untilLive(Effect.sync(() => count.dials >= 8))
      assert.strictEqual(count.dials, 8)
    })
  )

  it.effect("lets an explicit connect() dial at once even while the queue is full", () =>
    Effect.gen(function* () {
      const { count, last } = yield* crowded
      const live = yield* start("live", [], { dials: 0 })
      yield* last.connect(Peer.fromAddress(live.self.addresses[0] as Address.Address))
      assert.strictEqual(count.dials, 5)
    })
  )

  it.effect("does not delay a node that has a different clock or a simulated network", () =>
    Effect.gen(function* () {
      const { count, peers } = yield* crowded
      const others = { dials: 0 }
      yield* Effect.provideService(start("other", peers, others), Clock.Clock, yield* TestClock.make())
      yield* start("simulated", peers, others, ["memory"])
      yield* untilLive(Effect.sync(() => others.dials === 8))
      assert.strictEqual(count.dials, 4)
    })
  )
})
