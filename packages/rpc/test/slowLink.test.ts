import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import { TestNodes } from "@gc/testkit"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as ClusterRpc from "../src/index.ts"

const Files = RpcGroup.make(
  Rpc.make("Swap", { payload: { text: Schema.String, size: Schema.Int }, success: Schema.String })
)

const FilesLive = ClusterRpc.layerServer("files", Files).pipe(
  Layer.provide(Files.toLayer({ Swap: ({ size }) => Effect.succeed("x".repeat(size)) }))
)

const large = 3_000_000

describe("a call on a slow link", () => {
  it.effect.each([
    { way: "download", text: "", size: large },
    { way: "upload", text: "x".repeat(large), size: 0 }
  ])("does not fail as silent during a long $way, and neither does a small call behind it", ({ size, text }) =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"], { network: { latency: "500 millis", window: 65_536 } })
      yield* nodes.b.build(FilesLive)
      const files = yield* Effect.provideService(
        ClusterRpc.makeClients("files", Files),
        Cluster.Cluster,
        nodes.a.cluster
      )
      const calls = Effect.all([files.any.Swap({ text, size }), files.any.Swap({ text: "", size: 1 })], {
        concurrency: 2
      })
      const [time, answers] = yield* run(Effect.timed(calls))
      assert.deepStrictEqual(
        answers.map(({ length }) => length),
        [size, 1]
      )
      // Otherwise the link is too fast for this test.
      assert.isAbove(Duration.toSeconds(time), 13)
    })
  )
})
