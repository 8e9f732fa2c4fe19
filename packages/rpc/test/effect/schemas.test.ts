import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as Schema from "effect/Schema"
import * as SchemaGetter from "effect/SchemaGetter"
import * as Stream from "effect/Stream"
import * as ClusterRpc from "../../src/index.ts"
import { linked } from "../support/linked.ts"

class Stamp extends Context.Service<Stamp, string>()("test/Stamp") {}

const stamp = SchemaGetter.transformEffect((text: string) =>
  Effect.andThen(
    Effect.yieldNow,
    Stamp.use((mark) => Effect.succeed(text + mark))
  )
)

/**
 * An asynchronous schema that appends the local `Stamp` service's text each time it encodes or
 * decodes.
 */
const Stamped = Schema.String.pipe(Schema.decodeTo(Schema.String, { decode: stamp, encode: stamp }))

const defectOf = <A, E>(call: Effect.Effect<A, E>) =>
  Effect.map(Effect.flip(Effect.sandbox(call)), (cause) => (Cause.hasDies(cause) ? String(Cause.squash(cause)) : ""))

describe("the schemas of a call", () => {
  it.live("can be asynchronous, and can use the services of the caller and of the handler", () =>
    Effect.gen(function* () {
      const Post = RpcGroup.make(
        Rpc.make("One", { payload: { text: Stamped }, success: Stamped }),
        Rpc.make("Many", { payload: { text: Stamped }, success: Stamped, stream: true })
      )
      const server = ClusterRpc.layerServer("post", Post).pipe(
        Layer.provide(Post.toLayer({ One: ({ text }) => Effect.succeed(text), Many: ({ text }) => Stream.make(text) })),
        Layer.provide(Layer.succeed(Stamp, "s"))
      )
      const post = yield* linked(server, ClusterRpc.makeClients("post", Post))
      const calls = Effect.all([post.One({ text: "" }), Stream.runCollect(post.Many({ text: "" }))])
      assert.deepStrictEqual(yield* Effect.provideService(calls, Stamp, "c"), ["cssc", ["cssc"]])
    })
  )

  it.live("fail the call with a defect that describes the mismatch in its payload, result or stream element", () =>
    Effect.gen(function* () {
      const One = Rpc.make("One", { success: Schema.Int })
      const Many = Rpc.make("Many", { success: Schema.Int, stream: true })
      const Served = RpcGroup.make(One, Many, Rpc.make("Buy", { payload: { id: Schema.Int, count: Schema.Int } }))
      const Called = RpcGroup.make(One, Many, Rpc.make("Buy", { payload: { id: Schema.Int } }))
      const handlers = Served.toLayer({
        One: () => Effect.succeed(0.5),
        Many: () => Stream.make(0.5),
        Buy: () => Effect.void
      })
      const shop = yield* linked(
        Layer.provide(ClusterRpc.layerServer("shop", Served), handlers),
        ClusterRpc.makeClients("shop", Called)
      ).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
      assert.match(yield* defectOf(shop.Buy({ id: 1 })), /Missing key[^]*count/)
      assert.match(yield* defectOf(shop.One()), /Failed to encode response for RPC "One"[^]*integer/)
      assert.match(yield* defectOf(Stream.runDrain(shop.Many())), /Failed to encode response for RPC "Many"[^]*integer/)
    })
  )
})
