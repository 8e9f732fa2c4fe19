import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as ClusterRpc from "../src/index.ts"
import { codecFor } from "../src/internal/codecs.ts"
import { makeNodesWith } from "./support/nodes.ts"

/**
 * A union that the binary format can't represent, because its members have no tag to tell them
 * apart.
 */
const Untagged = Schema.Union([Schema.Struct({ a: Schema.String }), Schema.Struct({ b: Schema.String })])

const Unfit = RpcGroup.make(
  Rpc.make("Result", { success: Untagged }),
  Rpc.make("Elements", { success: Untagged, stream: true }),
  Rpc.make("Payload", { payload: { value: Untagged } })
)

const value = { b: "b" }

const UnfitLive = ClusterRpc.layerServer("unfit", Unfit).pipe(
  Layer.provide(
    Unfit.toLayer({
      Result: () => Effect.succeed(value),
      Elements: () => Stream.make(value),
      Payload: () => Effect.void
    })
  )
)

const endless = (): Schema.Codec<unknown> => Schema.Array(Schema.suspend(endless))

describe("a schema that the binary format cannot represent", () => {
  it.for([
    ["structs without tags", Untagged, value, "its own tag"],
    ["two arrays", Schema.Union([Schema.Array(Schema.String), Schema.Array(Schema.Int)]), [], "into tagged structs"],
    ["a new schema at each level", endless(), [], "return a constant"]
  ] as const)("gets a codec that fails with the fix, instead of an exception, for %s", ([, schema, sent, fix]) => {
    const codec = codecFor(schema)
    for (const exit of [Schema.encodeExit(codec)(sent), Schema.decodeUnknownExit(codec)(Uint8Array.of(1, 0))]) {
      assert(exit._tag === "Failure" && !Cause.hasDies(exit.cause))
      assert.include(String(exit.cause), fix)
    }
  })

  it.effect("ends its call with a defect that names the cause", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodesWith("lan", "a", "b")
      yield* b.run(Layer.build(UnfitLive)).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
      const { any } = yield* a.run(ClusterRpc.makeClients("unfit", Unfit))
      const calls: ReadonlyArray<Effect.Effect<unknown, unknown>> = [
        any.Result(),
        Stream.runDrain(any.Elements()),
        any.Payload({ value })
      ]
      for (const call of calls) {
        const fiber = yield* Effect.forkChild(call)
        yield* TestClock.adjust("1 second")
        const exit = fiber.pollUnsafe()
        assert(exit !== undefined && Exit.isFailure(exit) && Exit.hasDies(exit))
        assert.match(String(Cause.squash(exit.cause)), /give each struct of a union its own tag/)
      }
    })
  )
})
