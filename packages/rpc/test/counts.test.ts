import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core/Cluster"
import { logTo } from "@gc/harness/logs"
import { TestNodes } from "@gc/testkit"
import { Cause, Effect, Exit, Layer, Metric, References, Schema, Scope, Stream } from "effect"
import { Rpc, RpcGroup, RpcServer } from "effect/rpc"
import { TestClock } from "effect/testing"
import * as ClusterRpc from "../src/index.ts"
import * as Procedures from "../src/Procedures.ts"
import { serialization } from "../src/internal/serialization.ts"
import { isEncodedFault, isFault } from "../src/internal/faults.ts"

const Shop = RpcGroup.make(Rpc.make("Act", { payload: Schema.String, error: Schema.String }))

const acts: Record<string, Effect.Effect<void, string>> = {
  succeed: Effect.void,
  fail: Effect.fail("sold out"),
  die: Effect.die("a bug"),
  hang: Effect.never
}
const handlers = Shop.toLayer({ Act: (act) => acts[act] ?? Effect.void })

const Feed = RpcGroup.make(Rpc.make("news", { success: Schema.String, stream: true }))
const quietFeed = Feed.toLayer({ news: () => Stream.never })
class FeedProcedures extends Procedures.Service<FeedProcedures>()("test/Feed", { group: Feed }) {}

const protocol = ClusterRpc.layerServerProtocol("shop")

const counts = Effect.map(Metric.snapshot, (metrics) =>
  metrics
    .flatMap(({ attributes, id, state }) =>
      id === "gc_calls_total" && "count" in state && state.count > 0
        ? [`${attributes?.["node"]} ${attributes?.["name"]} ${attributes?.["outcome"]} ${state.count}`]
        : []
    )
    .toSorted()
)

const isolated = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  effect.pipe(
    Effect.provideService(Metric.MetricRegistry, new Map()),
    Effect.provideService(References.MinimumLogLevel, "None")
  )

describe("gc_calls_total", () => {
  it.effect.each([
    { server: "layerServer", layer: ClusterRpc.layerServer("shop", Shop) },
    { server: "RpcServer", layer: Layer.provide(RpcServer.layer(Shop), protocol) },
    {
      server: "RpcServer without fatal defects",
      layer: Layer.provide(RpcServer.layer(Shop, { disableFatalDefects: true }), protocol)
    }
  ])(
    "counts a defect as failed and a typed error as answered, and ignores a client's close notice, with $server",
    ({ layer }) =>
      Effect.gen(function* () {
        const { nodes, run } = yield* TestNodes.make(["a", "b"])
        yield* nodes.b.build(Layer.provide(layer, handlers))
        const calling = Effect.gen(function* () {
          const { any } = yield* ClusterRpc.makeClients("shop", Shop)
          for (const act of Object.keys(acts)) yield* Effect.exit(Effect.timeout(any.Act(act), "1 second"))
        })
        yield* run(nodes.a.build(Layer.effectDiscard(Effect.scoped(calling))))
        yield* TestClock.adjust("2 seconds")
        assert.deepStrictEqual(yield* counts, [
          "node@b rpc.shop answered 2",
          "node@b rpc.shop cancelled 1",
          "node@b rpc.shop failed 1"
        ])
      }).pipe(isolated)
  )

  it.effect("counts a stream as answered if its reader closes it before the first item", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const servers = Layer.merge(ClusterRpc.layerServer("feed", Feed), FeedProcedures.layerServer())
      yield* nodes.b.build(Layer.provide(servers, quietFeed))
      const reading = Effect.gen(function* () {
        const [group, procedures] = [yield* ClusterRpc.makeClients("feed", Feed), yield* FeedProcedures]
        yield* Effect.timeoutOption(Stream.runDrain(group.any.news()), "2 seconds")
        yield* Effect.timeoutOption(Stream.runDrain(procedures.any.news()), "2 seconds")
      })
      yield* run(nodes.a.build(Layer.provide(Layer.effectDiscard(reading), FeedProcedures.layer)))
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(yield* counts, ["node@b call.news answered 1", "node@b rpc.feed answered 1"])
    }).pipe(isolated)
  )

  it.effect(
    "counts a call as unserved if it times out without a server, but not the notice of a client that closes",
    () =>
      Effect.gen(function* () {
        const { nodes, run } = yield* TestNodes.make(["a", "b"])
        yield* nodes.b.build(Layer.provide(ClusterRpc.layerServer("shop", Shop), handlers))
        const calling = Effect.gen(function* () {
          const scope = yield* Scope.make()
          const shop = yield* Scope.provide(ClusterRpc.makeClients("shop", Shop), scope)
          yield* shop.any.Act("succeed")
          // The notice is on its way when the server stops.
          yield* Effect.all([nodes.b.stop, Scope.close(scope, Exit.void)], { concurrency: 2 })
          const { any } = yield* ClusterRpc.makeClients("shop", Shop)
          yield* Effect.exit(Effect.timeout(any.Act("succeed"), "1 second"))
        })
        yield* run(nodes.a.build(Layer.effectDiscard(calling)))
        yield* TestClock.adjust("10 seconds")
        assert.deepStrictEqual(yield* counts, ["node@a rpc.shop unserved 1", "node@b rpc.shop answered 1"])
      }).pipe(isolated)
  )
})

describe("a call that gets no answer", () => {
  it.effect.each([
    ["the caller leaves", ({ a }) => a.stop],
    ["the server crashes", ({ b }) => b.kill]
  ])("is logged when %s, unless it is the notice of a client that closes", ([, end]) =>
    Effect.forEach([true, false], (isNotice) => {
      const lines = []
      return Effect.gen(function* () {
        const { network, nodes, run } = yield* TestNodes.make(["a", "b"])
        yield* nodes.b.build(Layer.provide(ClusterRpc.layerServer("shop", Shop), handlers))
        const scope = yield* Scope.fork(yield* Effect.scope)
        const { any } = yield* ClusterRpc.makeClients("shop", Shop).pipe(
          Effect.provideService(Cluster, nodes.a.cluster),
          Scope.provide(scope)
        )
        yield* run(any.Act("succeed"))
        yield* network.pause("b")
        yield* Effect.forkChild(isNotice ? Scope.close(scope, Exit.void) : any.Act("succeed"))
        yield* TestClock.adjust("10 millis")
        yield* end(nodes)
        yield* TestClock.adjust("30 seconds")
        assert.lengthOf(
          lines.filter((line) => line.includes("rpc.shop got no answer")),
          isNotice ? 0 : 1
        )
      }).pipe(Effect.scoped, Effect.provide(logTo(lines)), Effect.provideService(References.MinimumLogLevel, "Debug"))
    })
  )
})

describe("isFault and isEncodedFault", () => {
  const schema = Schema.Exit(Schema.String, Schema.String, Schema.Defect())
  const encode = Schema.encodeUnknownSync(serialization().codecFor(schema))
  const long = "\u0001".repeat(20_000)

  it.each([
    ["a value", Exit.succeed(long), false],
    ["an error", Exit.fail(long), false],
    ["an error and an interruption", Exit.failCause(Cause.combine(Cause.interrupt(1), Cause.fail("no"))), false],
    ["a defect", Exit.die(long), true],
    ["an interruption", Exit.interrupt(1), true],
    ["an error and a defect", Exit.failCause(Cause.combine(Cause.fail(long), Cause.die("a bug"))), true]
  ])("agree on whether an exit with %s is a failed call", (_, exit, expected) => {
    assert.deepStrictEqual([isFault(exit), isEncodedFault(encode(exit) as Uint8Array)], [expected, expected])
  })
})
