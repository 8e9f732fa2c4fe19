import { assert, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../src/index.ts"

const group = RpcGroup.make(
  Rpc.make("Host", { success: Schema.String }),
  Rpc.make("Hang"),
  Rpc.make("Watch", { success: Schema.String, stream: true })
)

const serverOn = (host: string) =>
  Layer.provide(
    ClusterRpc.layerServer("rooms", group),
    group.toLayer({ Host: () => Effect.succeed(host), Hang: () => Effect.never, Watch: () => Stream.never })
  )

it.effect.each([
  ["calls", ["a"]],
  ["streams", ["a", "b"]]
] as const)("after five interrupted %s to the server b, `any` chooses among %j", ([kind, expected]) =>
  Effect.gen(function* () {
    const { nodes, run } = yield* TestNodes.make(["a", "b", "caller"])
    for (const host of ["a", "b"] as const) yield* nodes[host].build(serverOn(host))
    yield* run(Effect.sleep("1 second"))
    const making = ClusterRpc.makeClients("rooms", group)
    const rooms = yield* Effect.provideService(making, Cluster.Cluster, nodes.caller.cluster)
    const waiting = kind === "calls" ? rooms.to("node@b").Hang() : Stream.runDrain(rooms.to("node@b").Watch())
    yield* run(Effect.replicateEffect(Effect.timeoutOption(waiting, 50), 5))
    const hosts = yield* run(Effect.replicateEffect(rooms.any.Host(), 40))
    assert.deepStrictEqual([...new Set(hosts)].toSorted(), [...expected])
  })
)
