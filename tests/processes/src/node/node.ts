/** The program of a node process. It usually runs one node. The nodes leave at SIGTERM, and when the harness ends. */
import * as Address from "@gc/core/Address"
import * as Cluster from "@gc/core/Cluster"
import type { ClusterEvent } from "@gc/core/ClusterEvent"
import { Transport } from "@gc/core/Transport"
import { now } from "@gc/harness/clock"
import { answer, type Orders, type Received, work } from "@gc/harness/work"
import * as Tcp from "@gc/transport-tcp"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Stream from "effect/Stream"
import type { Configuration, Order } from "../messages.ts"
import { layerOf } from "./source.ts"
import { report, tell } from "./reporter.ts"
import { openChannels } from "./channels.ts"
import { counted, usage } from "./usage.ts"

type Node = Configuration["nodes"][number]

const clusterLayer = ({ cluster, cookie, detector, source, peerExchange }: Configuration, node: Node) => {
  const { name, ...listening } = node
  return Cluster.layer({ cluster, node: name, cookie, detector, peerExchange }).pipe(
    Layer.provide(layerOf(source)),
    Layer.provide(Layer.succeed(Transport, counted(Tcp.make(listening))))
  )
}

const reportEvent = (event: ClusterEvent) =>
  report({
    event: "seen",
    tag: event._tag,
    peer: event.member.name,
    peerInstance: event.member.instance,
    ...(event._tag === "Down" && { reason: event.reason })
  })

/** Joins the cluster, and leaves it when the scope closes. */
const join = Effect.fnUntraced(function* (configuration: Configuration, node: Node) {
  const cluster = Context.get(yield* Layer.build(clusterLayer(configuration, node)), Cluster.Cluster)
  yield* report({ event: "listening", instance: cluster.self.instance })
  if (configuration.job !== undefined) {
    // A dynamic import, so that the memory of nodes without a job does not include `Leader`.
    const { takePart } = yield* Effect.promise(() => import("./job.ts"))
    yield* takePart(cluster, configuration.job)
  }
  if (!configuration.events) return cluster
  yield* cluster.events.pipe(
    Stream.filter(({ member }) => !member.self),
    Stream.runForEach(reportEvent),
    Effect.forkScoped
  )
  return cluster
})

const addressesOf = ({ members }: Cluster.Service) =>
  Effect.map(members, (all) =>
    Object.fromEntries(all.map(({ addresses, name }) => [name, addresses.map((each) => Address.format(each))]))
  )

/** Blocks the event loop. It waits in short steps, so that a pause of the machine doesn't shorten the silence that its peers count. */
const block = (millis: number): void => {
  const step = 250
  const cell = new Int32Array(new SharedArrayBuffer(4))
  for (let left = millis; left > 0; left -= step) Atomics.wait(cell, 0, 0, Math.min(step, left))
}

/** Makes the handler of orders. Those to one node go to the first of this process. */
const makeHandler = () => {
  const nodes: Array<Cluster.Service> = []
  const first = Effect.suspend(() => Effect.fromNullishOr(nodes[0]))
  let broadcast: (word: string) => Effect.Effect<void, Error> = () => Effect.void
  return Effect.fnUntraced(function* (order: Received<Order>) {
    switch (order.order) {
      case "join":
        for (const node of order.nodes) nodes.push(yield* join(order, node))
        return
      case "ping":
        return answer(order, { at: now() })
      case "usage":
        return answer(order, yield* usage)
      case "addresses":
        return answer(order, yield* Effect.flatMap(first, addressesOf))
      case "openChannels":
        broadcast = yield* Effect.flatMap(first, (cluster) => openChannels(cluster, order.channels))
        return answer(order, { at: now() })
      case "broadcast":
        yield* broadcast(order.word)
        return answer(order, { at: now() })
      case "block":
        block(order.millis)
        return answer(order, { at: now() })
      default: {
        // A dynamic import, so that the memory of nodes without calls does not include RPC.
        const { handleCallOrder } = yield* Effect.promise(() => import("./calls.ts"))
        return answer(order, yield* Effect.flatMap(first, (cluster) => handleCallOrder(cluster, order)))
      }
    }
  })
}

work(
  (orders: Orders<Order>) =>
    Effect.andThen(report({ event: "ready" }), Stream.runForEach(Stream.fromQueue(orders), makeHandler())),
  tell
)
