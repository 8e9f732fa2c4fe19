import { assert, describe, it } from "@effect/vitest"
import { callsOf } from "@gc/core/unstable/Calls"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../src/index.ts"

const Rooms = RpcGroup.make(Rpc.make("Host", { payload: { text: Schema.String }, success: Schema.String }))

const serverOn = (host: string) =>
  ClusterRpc.layerServer("rooms", Rooms).pipe(Layer.provide(Rooms.toLayer({ Host: () => Effect.succeed(host) })))

/** Fills the metadata of a node with other names. */
const otherNames = Layer.effectDiscard(
  Effect.flatMap(Cluster.Cluster.use(callsOf), ({ serve }) =>
    Effect.forEach(Array.from({ length: 100 }).keys(), (index) => serve(`rpc.${"x".repeat(50)}${index}`, () => {}))
  )
)

const start = Effect.fnUntraced(function* (before: typeof otherNames = Layer.empty) {
  const { nodes, run } = yield* TestNodes.make(["a", "b", "c", "caller"], { cluster: { maxMessageSize: 20_000 } })
  for (const host of ["a", "b", "c"] as const) yield* nodes[host].build(Layer.provide(serverOn(host), before))
  yield* run(Effect.sleep("2 seconds"))
  const rooms = yield* Effect.provideService(
    ClusterRpc.makeClients("rooms", Rooms),
    Cluster.Cluster,
    nodes.caller.cluster
  )
  return { rooms, run }
})

describe("the clients of a group", () => {
  it.effect("route a key to the same server as @gc/node does, and don't send the key itself", () =>
    Effect.gen(function* () {
      const { rooms, run } = yield* start()
      const keys = Array.from({ length: 24 }, (_, index) => `room:${index}`)
      const hosts = yield* run(Effect.forEach(keys, (key) => rooms.for(key).Host({ text: "" })))
      assert.strictEqual(hosts.join(""), "bbaabbacacababacaccaaacc")
    })
  )

  it.effect("call all servers, also those whose metadata has no room for the name", () =>
    Effect.gen(function* () {
      const { rooms, run } = yield* start(otherNames)
      const answers = yield* run(Stream.runCollect(rooms.all((client) => client.Host({ text: "" }))))
      assert.sameMembers(
        answers.map(({ node }): string => node),
        ["node@a", "node@b", "node@c"]
      )
      assert.deepStrictEqual(yield* Stream.runCollect(Stream.take(Stream.map(rooms.servers, String), 1)), [
        "node@a,node@b,node@c"
      ])
    })
  )

  it.effect("mark a call that is too large as not retryable, unlike one to a missing node", () =>
    Effect.gen(function* () {
      const { rooms, run } = yield* start()
      const calls = [rooms.any.Host({ text: "x".repeat(30_000) }), rooms.to("node@gone").Host({ text: "" })]
      const errors = yield* run(Effect.forEach(calls, (call) => Effect.flip(call)))
      assert.deepStrictEqual(
        errors.map(ClusterRpc.failureOf).map((failure) => [failure?.reason, failure?.retryable]),
        [
          ["notSent", false],
          ["notSent", true]
        ]
      )
    })
  )
})
