import { logTo } from "@gc/harness/logs"
import { make } from "@gc/node/effect"
import * as ClusterRpc from "@gc/rpc"
import * as Procedures from "@gc/rpc/Procedures"
import { TestNodes } from "@gc/testkit"
import { Cause, Context, Effect, Layer, Schema, Stream } from "effect"
import { Rpc, RpcGroup, RpcMiddleware } from "effect/rpc"
import { TestClock } from "effect/testing"
import type { Cluster } from "../../src/Cluster.ts"

export class SoldOut extends Schema.TaggedError<SoldOut>()("SoldOut", { product: Schema.String }) {}
export class Denied extends Schema.TaggedError<Denied>()("Denied", {}) {}
class Auth extends RpcMiddleware.Service<Auth>()("test/Auth", { error: Denied }) {}

const group = RpcGroup.make(
  Rpc.make("price", {
    payload: { product: Schema.String },
    success: Schema.Struct({ at: Schema.Date }),
    error: Schema.Union([SoldOut, Denied])
  }),
  Rpc.make("count", { payload: Schema.Int, success: Schema.Int, error: SoldOut, stream: true }),
  Rpc.make("texts", { payload: Schema.Array(Schema.Int), success: Schema.NonEmptyString, stream: true }),
  Rpc.make("wait", { payload: Schema.UndefinedOr(Schema.Int) }),
  Rpc.make("secret", { success: Schema.String }).middleware(Auth)
)
export class Shop extends Procedures.Service<Shop>()("test/Shop", { group }) {}

const Plain = Context.Service<Cluster>("test/Plain")

export const maxMessageSize = 65_536

/**
 * Starts one node with the Effect API and one with `@gc/node`, in virtual time. `logs` collects
 * what the layers passed to `build` log.
 */
export const twoApis = Effect.gen(function* () {
  const net = yield* TestNodes.make(["effect", "plain"], { cluster: { maxMessageSize } })
  const plain = Context.get(yield* net.nodes.plain.build(Layer.effect(Plain, make)), Plain)
  const shop = Context.get(yield* net.nodes.effect.build(Shop.layer), Shop)
  const logs: Array<string> = []
  const logger = logTo(logs)
  return {
    ...net,
    logs,
    plain,
    shop,
    /** Builds a layer on the Effect node, and waits until the other node knows of it. */
    build: <E>(layer: Layer.Layer<never, E, Layer.Services<typeof Shop.layer>>) =>
      Effect.andThen(net.nodes.effect.build(Layer.provide(layer, logger)), TestClock.adjust("1 second")),
    /** Returns the value or the error of a promise. */
    settle: <A>(work: () => Promise<A>) =>
      net.run(Effect.promise(() => work().catch((error: unknown) => error as never))),
    /** Returns the defect that an effect ends with. */
    defectOf: (effect: Effect.Effect<unknown, unknown>) =>
      Effect.map(net.run(Effect.flip(Effect.sandbox(Effect.asVoid(effect)))), (cause) => {
        if (!Cause.hasDies(cause)) throw new Error(`expected a defect, but got ${Cause.pretty(cause)}`)
        return Cause.squash(cause) as Error & { readonly code?: unknown; readonly remote?: object }
      })
  }
})

const prices: Record<string, Effect.Effect<{ readonly at: Date }, SoldOut>> = {
  tea: Effect.succeed({ at: new Date(3) }),
  bug: Effect.die(new TypeError("a bug")),
  "long bug": Effect.die(new TypeError("x".repeat(maxMessageSize))),
  "denied as a defect": Effect.die(new Denied()),
  "wrong result": Effect.succeed({ at: 7 as never }),
  "undeclared error": Effect.fail(new Error("out of luck") as never),
  interrupted: Effect.interrupt
}

/** Starts the two nodes of `twoApis`, and serves the `Shop` procedures on the Effect node. */
export const servedWithEffect = Effect.fnUntraced(function* (options?: Procedures.ServerOptions) {
  const net = yield* twoApis
  const state = { made: 0, started: 0, interrupted: 0 }
  const onInterrupt = Effect.sync(() => state.interrupted++)
  const handlers = group.toLayer({
    price: ({ product }) => prices[product] ?? Effect.fail(new SoldOut({ product })),
    count: (to) =>
      Stream.iterate(1, (count) => count + 1).pipe(
        Stream.take(Math.abs(to)),
        Stream.tap(() => Effect.sync(() => state.made++)),
        Stream.concat(to < 0 ? Stream.fail(new SoldOut({ product: "numbers" })) : Stream.empty),
        Stream.ensuring(onInterrupt)
      ),
    texts: (lengths) => Stream.fromIterable(lengths.map((length) => "€".repeat(length))),
    wait: (seconds = 2) =>
      Effect.sync(() => state.started++).pipe(
        Effect.andThen(Effect.sleep(seconds * 1_000)),
        Effect.onInterrupt(() => onInterrupt)
      ),
    secret: (_, { headers }) => Effect.succeed(ClusterRpc.callerOf(headers))
  })
  const auth = Layer.succeed(Auth, (next, { headers }) =>
    headers["user"] === "ada" ? next : Effect.fail(new Denied())
  )
  yield* net.build(Layer.provide(Shop.layerServer(options), [handlers, auth]))
  return { ...net, state }
})
