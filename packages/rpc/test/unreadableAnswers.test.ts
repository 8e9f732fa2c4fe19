import { assert, describe, it } from "@effect/vitest"
import type { NodeName } from "@gc/core/NodeName"
import { TestNodes } from "@gc/testkit"
import { Effect, Exit, Layer, Logger, Metric, Schema, Stream } from "effect"
import { Rpc, RpcClient, RpcGroup } from "effect/rpc"
import * as ClusterRpc from "../src/index.ts"
import { makeProtocols } from "../src/unstable/Protocols.ts"
import * as Procedures from "../src/Procedures.ts"

const groupOf = (value: Schema.Codec<unknown>) =>
  RpcGroup.make(
    Rpc.make("result", { success: value }),
    Rpc.make("error", { error: value }),
    Rpc.make("items", { success: value, stream: true }),
    Rpc.make("sound", { error: Schema.String }),
    Rpc.make("defect")
  )
const served = groupOf(Schema.TaggedStruct("Total", { cents: Schema.Int }))
const called = groupOf(Schema.TaggedStruct("Total", { amount: Schema.Int }))
class Served extends Procedures.Service<Served>()("test/Served", { group: served }) {}
class Called extends Procedures.Service<Called>()("test/Called", { group: called }) {}

const total = { _tag: "Total", cents: 1 }
const ServersLive = Layer.provide(
  Layer.merge(ClusterRpc.layerServer("shop", served), Served.layerServer()),
  served.toLayer({
    result: () => Effect.succeed(total),
    error: () => Effect.fail(total),
    items: () => Stream.make(total),
    sound: () => Effect.fail("sold out"),
    defect: () => Effect.die("a bug")
  })
)

const clients = {
  ClusterRpc: () => Effect.map(ClusterRpc.makeClients("shop", called), ({ any }) => any),
  Procedures: () =>
    Effect.flatMap(Layer.build(Called.layer), (built) =>
      Effect.provide(
        Called.useSync(({ any }) => any),
        built
      )
    ),
  // Entities use these protocols.
  makeProtocols: Effect.fnUntraced(function* (server: NodeName) {
    const protocol = yield* (yield* makeProtocols("shop")).to(server)
    return yield* Effect.provideService(RpcClient.make(called), RpcClient.Protocol, protocol)
  })
}

const discarded = Effect.map(Metric.snapshot, (metrics) =>
  metrics.flatMap(({ attributes, state }) =>
    attributes?.["event"] === "messages_invalid" && "count" in state && state.count > 0
      ? [`${attributes["node"]} ${state.count}`]
      : []
  )
)

describe("an answer that the caller can't read", () => {
  it.effect.each(["ClusterRpc", "Procedures", "makeProtocols"] as const)("counts as discarded, with %s", (api) => {
    const log: Array<string> = []
    return Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      yield* nodes.b.build(ServersLive)
      const calling = Effect.gen(function* () {
        yield* Effect.sleep("1 second")
        const client = yield* clients[api](nodes.b.cluster.self.name)
        const calls = [
          client.sound(),
          client.defect(),
          client.result(),
          client.error(),
          Stream.runDrain(client.items())
        ]
        const seen: Array<string> = []
        for (const call of calls) {
          assert.isTrue(Exit.isFailure(yield* Effect.exit(call)))
          yield* Effect.sleep("2 seconds")
          seen.push((yield* discarded).join())
        }
        assert.deepStrictEqual(seen, ["", "", "node@a 1", "node@a 2", "node@a 3"])
      })
      yield* run(nodes.a.build(Layer.effectDiscard(calling)))
      assert.isTrue(log.some((line) => line.startsWith("cannot read an answer from")))
    }).pipe(
      Effect.provideService(Metric.MetricRegistry, new Map()),
      Effect.provide(Logger.layer([Logger.make(({ message }) => void log.push(String(message)))]))
    )
  })
})
