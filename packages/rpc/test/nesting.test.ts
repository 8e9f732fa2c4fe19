import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as TestClock from "effect/testing/TestClock"
import * as ClusterRpc from "../src/index.ts"
import { makeNodesWith } from "./support/nodes.ts"

const nested = (depth: number): unknown => JSON.parse(`${"[".repeat(depth)}${"]".repeat(depth)}`)

const Tree: Schema.Codec<unknown> = Schema.Array(Schema.suspend(() => Tree))

const Trees = RpcGroup.make(
  Rpc.make("Take", { payload: { tree: Tree } }),
  Rpc.make("Give", { payload: { depth: Schema.Int }, success: Tree })
)

const TreesLive = ClusterRpc.layerServer("trees", Trees).pipe(
  Layer.provide(Trees.toLayer({ Take: () => Effect.void, Give: ({ depth }) => Effect.succeed(nested(depth)) }))
)

describe("a value that is nested too deeply", () => {
  it.effect("fails only its own call, and a later call with a shallow value works", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodesWith("lan", "a", "b")
      yield* b.run(Layer.build(TreesLive)).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
      const client = (yield* a.run(ClusterRpc.makeClients("trees", Trees))).to("node@b")
      for (const depth of [100_000, 600, 200]) {
        const calls = [Effect.suspend(() => client.Take({ tree: nested(depth) })), client.Give({ depth })]
        const calling = yield* Effect.forkChild(Effect.forEach(calls, (call) => Effect.exit(call)))
        yield* TestClock.adjust("1 second")
        assert.deepStrictEqual((yield* Fiber.join(calling)).map(Exit.isSuccess), [depth === 200, depth === 200])
      }
    })
  )
})
