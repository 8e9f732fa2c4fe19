import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as References from "effect/References"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcGroup from "effect/rpc/RpcGroup"
import * as RpcServer from "effect/rpc/RpcServer"
import * as Schema from "effect/Schema"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as ClusterRpc from "../src/index.ts"
import { makeNodesWith, type TestNode } from "./support/nodes.ts"

const Work = RpcGroup.make(
  Rpc.make("Work", { payload: { millis: Schema.Int }, success: Schema.String, error: Schema.String }),
  Rpc.make("Ticks", { success: Schema.Int, stream: true })
)

const servers = {
  layerServer: ClusterRpc.layerServer("work", Work),
  layerServerProtocol: Layer.provide(RpcServer.layer(Work), ClusterRpc.layerServerProtocol("work"))
}

interface Options {
  readonly server?: (typeof servers)[keyof typeof servers]
  /** Runs before each call. */
  readonly check?: Effect.Effect<void, string>
}

/** Serves the group on a node. Returns an effect that stops the server, and the durations of its finished and interrupted handlers. */
const serve = Effect.fnUntraced(function* (
  node: TestNode,
  { check = Effect.void, server = servers.layerServer }: Options = {}
) {
  const finished: Array<number> = []
  const interrupted: Array<number> = []
  const handlers = Work.toLayer({
    Work: ({ millis }) =>
      Effect.andThen(check, Effect.as(Effect.sleep(millis), node.name)).pipe(
        Effect.tap(() => Effect.sync(() => finished.push(millis))),
        Effect.onInterrupt(() => Effect.sync(() => interrupted.push(millis)))
      ),
    Ticks: () => Stream.mapEffect(Stream.range(1, 4, 1), (tick) => Effect.as(Effect.sleep(400), tick))
  })
  const scope = yield* Scope.fork(yield* Effect.scope)
  yield* node
    .run(Layer.buildWithScope(Layer.provide(server, handlers), scope))
    .pipe(Effect.provideService(References.MinimumLogLevel, "None"))
  yield* TestClock.adjust("100 millis")
  return { stop: Scope.close(scope, Exit.void), finished, interrupted }
})

const start = Effect.fnUntraced(function* (...names: ReadonlyArray<"a" | "b" | "c" | "d">) {
  const { a, b, c, d } = yield* makeNodesWith("lan", ...names)
  return { b, c, d, work: yield* a.run(ClusterRpc.makeClients("work", Work)) }
})

/** Starts a call. Its fiber returns the result, or the reason of the failure. */
const fork = <A, E>(call: Effect.Effect<A, E>) =>
  Effect.forkChild(call.pipe(Effect.catch((error) => Effect.succeed(ClusterRpc.failureOf(error)?.reason))))

describe.each(Object.entries(servers))("a server created with %s", (name, server) => {
  it.effect.each(["stops", "leaves"])(
    "answers its calls in progress when it %s, while new calls go to another server",
    (how) =>
      Effect.gen(function* () {
        const { b, c, work } = yield* start("a", "b", "c")
        const { stop } = yield* serve(b, { server })
        const begun = yield* fork(work.any.Work({ millis: 1_000 }))
        yield* serve(c, { server })
        const stopping = yield* Effect.forkChild(how === "stops" ? stop : b.cluster.leave, { startImmediately: true })
        const later = yield* Effect.forEach(Array.from({ length: 20 }), () => fork(work.any.Work({ millis: 0 })))
        yield* TestClock.adjust("800 millis")
        assert.isUndefined(stopping.pollUnsafe())
        yield* TestClock.adjust("400 millis")
        assert.isDefined(stopping.pollUnsafe())
        assert.strictEqual(yield* Fiber.join(begun), "node@b")
        assert.deepStrictEqual(new Set(yield* Fiber.joinAll(later)), new Set(["node@c"]))
      })
  )

  it.effect.each(["stops", "leaves"])(
    "interrupts a slow handler 3 seconds after it %s, and fails the call as stopped",
    (how) =>
      Effect.gen(function* () {
        const { b, work } = yield* start("a", "b")
        const { interrupted, stop } = yield* serve(b, { server })
        const call = yield* fork(work.any.Work({ millis: 60_000 }))
        yield* TestClock.adjust("100 millis")
        const stopping = yield* Effect.forkChild(how === "stops" ? stop : b.cluster.leave)
        yield* TestClock.adjust("2900 millis")
        assert.isEmpty(interrupted)
        yield* TestClock.adjust("200 millis")
        yield* Fiber.join(stopping)
        assert.strictEqual(yield* Fiber.join(call), "stopped")
        assert.deepStrictEqual(interrupted, [60_000])
      })
  )

  const awaitsStreams = name === "layerServer"
  it.effect(`${awaitsStreams ? "finishes" : "ends"} a stream that has already emitted when it stops`, () =>
    Effect.gen(function* () {
      const { b, work } = yield* start("a", "b")
      const { stop } = yield* serve(b, { server })
      const ticks = yield* fork(Stream.runCollect(work.any.Ticks()))
      yield* TestClock.adjust("500 millis")
      yield* Effect.forkChild(stop)
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(yield* Fiber.join(ticks), awaitsStreams ? [1, 2, 3, 4] : "stopped")
    })
  )
})

describe.each(Object.entries(servers))("a call with discard: true to %s", (_, server) => {
  it.effect.each(["closes its clients", "leaves"])("runs to its end although its caller %s", (how) =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodesWith("lan", "a", "b")
      const { finished, interrupted } = yield* serve(b, { server })
      const scope = yield* Scope.fork(yield* Effect.scope)
      const work = yield* Scope.provide(a.run(ClusterRpc.makeClients("work", Work)), scope)
      yield* fork(work.any.Work({ millis: 60_000 }))
      yield* fork(work.any.Work({ millis: 10_000 }, { discard: true }))
      yield* TestClock.adjust("100 millis")
      yield* Effect.forkChild(how === "leaves" ? a.cluster.leave : Scope.close(scope, Exit.void))
      yield* TestClock.adjust("11 seconds")
      assert.deepStrictEqual({ finished, interrupted }, { finished: [10_000], interrupted: [60_000] })
    })
  )

  it.effect.each([
    { how: "stops", millis: 1_000 },
    { how: "leaves", millis: 1_000 },
    { how: "stops", millis: 60_000 },
    { how: "leaves", millis: 60_000 }
  ] as const)("gets until drainTimeout when its server $how, if it takes $millis ms", ({ how, millis }) =>
    Effect.gen(function* () {
      const { a, b, warnings } = yield* makeNodesWith("lan", "a", "b")
      const { finished, interrupted, stop } = yield* serve(b, { server })
      const work = yield* a.run(ClusterRpc.makeClients("work", Work))
      yield* fork(work.any.Work({ millis }, { discard: true }))
      yield* TestClock.adjust("100 millis")
      const stopping = yield* Effect.forkChild(how === "stops" ? stop : Effect.andThen(b.cluster.leave, stop))
      yield* TestClock.adjust(Math.min(millis, 3_000) + 300)
      assert.isDefined(stopping.pollUnsafe())
      assert.deepStrictEqual([finished, interrupted], millis < 3_000 ? [[millis], []] : [[], [millis]])
      assert.lengthOf(warnings, interrupted.length)
    })
  )
})

describe("a server whose handlers fail immediately", () => {
  it.effect.each([
    ["with a defect", Effect.die("the database is gone")],
    ["with an error", Effect.fail("the database is gone")]
  ] as const)("gets few calls while they fail %s, and its full share again after it has recovered", ([, failure]) =>
    Effect.gen(function* () {
      const { b, c, d, work } = yield* start("a", "b", "c", "d")
      let isSick = true
      yield* serve(b)
      yield* serve(c)
      yield* serve(d, { check: Effect.suspend(() => (isSick ? failure : Effect.void)) })
      /** Starts 150 calls within 4.5 seconds. */
      const exits = Effect.gen(function* () {
        const calls = Array.from({ length: 150 }, (_, index) =>
          Effect.delay(work.any.Work({ millis: 1_000 }), index * 30)
        )
        const all = yield* Effect.forkChild(Effect.forEach(calls, Effect.exit, { concurrency: "unbounded" }))
        yield* TestClock.adjust("10 seconds")
        return yield* Fiber.join(all)
      })
      assert.isAtMost((yield* exits).filter(Exit.isFailure).length, 5)
      isSick = false
      assert.isAbove((yield* exits).filter((exit) => Exit.isSuccess(exit) && exit.value === "node@d").length, 25)
    })
  )
})
