import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { Cause, Context, Effect, Layer, Logger, Schema, Stream, Tracer } from "effect"
import { Rpc, RpcGroup } from "effect/rpc"
import { TestClock } from "effect/testing"
import * as ClusterRpc from "../src/index.ts"
import * as Procedures from "../src/Procedures.ts"

class SoldOut extends Schema.TaggedError<SoldOut>()("SoldOut", {}) {}

const Customer = Schema.Int.check(
  Schema.makeFilter((id) => {
    if (id === 13) throw new Error("the database is down")
    return id > 0
  })
)

const common = RpcGroup.make(
  Rpc.make("sell", { error: SoldOut }),
  Rpc.make("hang"),
  Rpc.make("items", { success: Schema.Int, stream: true })
)
const served = common.add(
  Rpc.make("order", { payload: Customer }),
  Rpc.make("price", { success: Schema.Struct({ euros: Schema.Int }) })
)
const called = common.add(
  Rpc.make("order", { payload: Schema.Int }),
  Rpc.make("price", { success: Schema.Struct({ cents: Schema.Int }) })
)
const handlers = served.toLayer({
  sell: () => Effect.fail(new SoldOut()),
  hang: () => Effect.never,
  items: () => Stream.concat(Stream.make(1), Stream.never),
  order: () => Effect.void,
  price: () => Effect.succeed({ euros: 2 })
})

const formats = {
  ClusterRpc: { server: ClusterRpc.layerServer("shop", served), clients: ClusterRpc.makeClients("shop", called) },
  Procedures: { server: Procedures.layerServer(served), clients: Procedures.makeClients(called) }
}

const Shop = Context.Service<Effect.Success<typeof formats.ClusterRpc.clients>>("test/Shop")

describe.each(Object.entries(formats))("with %s,", (_, { clients, server }) => {
  const start = Effect.gen(function* () {
    const spans: Array<Tracer.Span> = []
    const logs: Array<string> = []
    const span = (options: Parameters<Tracer.Tracer["span"]>[0]): Tracer.Span => {
      const started = new Tracer.NativeSpan(options)
      spans.push(started)
      return started
    }
    const recording = Layer.merge(
      Layer.succeed(Tracer.Tracer, Tracer.make({ span })),
      Logger.layer([Logger.make(({ cause, message }) => void logs.push(`${String(message)}: ${Cause.pretty(cause)}`))])
    )
    const net = yield* TestNodes.make(["web", "shop"])
    yield* net.nodes.shop.build(server.pipe(Layer.provide(handlers), Layer.provide(recording)))
    const { any } = Context.get(yield* net.nodes.web.build(Layer.effect(Shop, clients)), Shop)
    yield* TestClock.adjust("1 second")
    return {
      any,
      logs,
      stopServer: net.nodes.shop.stop,
      run: <A, E>(call: Effect.Effect<A, E>) =>
        Effect.tap(net.run(Effect.exit(Effect.provide(call, recording))), () => TestClock.adjust("1 second")),
      attribute: (key: string) => spans.map(({ attributes }) => attributes.get(key))
    }
  })

  it.effect("the spans of a call name the other node, and the tag of a failure", () =>
    Effect.gen(function* () {
      const { any, attribute, run } = yield* start
      yield* run(any.sell())
      assert.deepStrictEqual(["rpc.system.name", "server.address", "gc.to", "gc.from", "error.type"].map(attribute), [
        ["effect_rpc", "effect_rpc"],
        ["shop", undefined],
        ["node@shop", undefined],
        [undefined, "node@web"],
        ["SoldOut", "SoldOut"]
      ])
    })
  )

  it.effect("the spans show a timeout, but no failure if the caller has read enough of a stream", () =>
    Effect.gen(function* () {
      const { any, attribute, run } = yield* start
      yield* run(Effect.timeout(any.hang(), "1 second"))
      yield* run(Stream.runHead(any.items()))
      assert.deepStrictEqual(attribute("error.type"), ["cancelled", "cancelled", undefined, undefined])
      assert.deepStrictEqual(attribute("gc.to"), ["node@shop", undefined, "node@shop", undefined])
    })
  )

  it.effect("the spans show that the server has stopped", () =>
    Effect.gen(function* () {
      const { any, attribute, run, stopServer } = yield* start
      yield* Effect.forkScoped(run(any.hang()))
      yield* TestClock.adjust("1 second")
      yield* stopServer
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(attribute("error.type"), ["stopped", "stopped"])
    })
  )

  it.effect("the server logs a schema that throws, but not a wrong payload", () =>
    Effect.gen(function* () {
      const { any, logs, run } = yield* start
      assert.strictEqual((yield* run(any.order(0)))._tag, "Failure")
      assert.deepStrictEqual(logs, [])
      assert.strictEqual((yield* run(any.order(13)))._tag, "Failure")
      assert.match(logs.join(), /payload schema of "order".*the database is down/)
    })
  )

  it.effect("the defect for a result that doesn't match names the server", () =>
    Effect.gen(function* () {
      const { any, run } = yield* start
      const exit = yield* run(any.price())
      assert.match(exit._tag === "Failure" ? String(Cause.squash(exit.cause)) : "", /on node@shop .*Missing key/s)
    })
  )
})
