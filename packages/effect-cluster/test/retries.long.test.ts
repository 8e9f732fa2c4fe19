import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const text = { payload: { text: Schema.String }, success: Schema.Int }

const Page = Entity.make("Page", [
  Rpc.make("Save", text),
  Rpc.make("Store", text).annotate(ClusterSchema.Persisted, true),
  Rpc.make("Search", { ...text, stream: true }),
  Rpc.make("Quit")
])

const options = settings({ entityMessagePollInterval: "1 second" })

const pagesOf = (load: Effect.Effect<void> = Effect.void, handled: Array<string> = []) => {
  const handle = (tag: string, text: string) => Effect.sync(() => (handled.push(tag), text.length))
  return Page.toLayer(
    Effect.as(
      load,
      Page.of({
        Save: ({ payload }) => handle("Save", payload.text),
        Store: ({ payload }) => handle("Store", payload.text),
        Search: ({ payload }) => Stream.fromEffect(handle("Search", payload.text)),
        Quit: () => Effect.andThen(handle("Quit", ""), Effect.interrupt)
      })
    )
  ).pipe(Layer.provideMerge(EffectCluster.layer(options)))
}

const maxMessageSize = 2 ** 17

/** Starts a node with pages, and returns the client of another node. */
const setUp = Effect.gen(function* () {
  const { nodes, run } = yield* TestNodes.make(["web", "worker"], { cluster: { maxMessageSize } })
  const handled: Array<string> = []
  yield* nodes.worker.build(pagesOf(Effect.void, handled))
  const pageOf = yield* Effect.provide(Page.client, yield* nodes.web.build(EffectCluster.layerClientOnly(options)))
  const page = pageOf("home")
  yield* run(page.Save({ text: "" }))
  handled.length = 0
  const exitOf = <A, E>(call: Effect.Effect<A, E>) => run(Effect.exit(Effect.timeout(call, "5 seconds")))
  return { exitOf, handled, page }
})

describe("a call to an entity on another node", () => {
  it.effect("goes to the next owner if that node stops while the entity is loading", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { nodes, run } = yield* TestNodes.make(["a", "b"])
        const pageOf = yield* Effect.provide(Page.client, yield* nodes.a.build(pagesOf()))
        let loads = 0
        yield* nodes.b.build(pagesOf(Effect.suspend(() => (loads++, Effect.never))))
        yield* run(Effect.sleep("3 seconds"))
        const calls = Array.from({ length: 10 }, (_, index) => [
          pageOf(`save-${index}`).Save({ text: "a" }),
          Effect.as(pageOf(`notice-${index}`).Save({ text: "a" }, { discard: true }), 1),
          pageOf(`store-${index}`).Store({ text: "a" }),
          Effect.map(Stream.runCollect(pageOf(`search-${index}`).Search({ text: "a" })), Number)
        ]).flat()
        const exits = yield* Effect.forkChild(Effect.forEach(calls, Effect.exit, { concurrency: "unbounded" }))
        yield* run(Effect.sleep("100 millis"))
        assert.isAbove(loads, 3)
        yield* nodes.b.stop
        assert.deepStrictEqual(
          (yield* run(Fiber.join(exits))).map(String),
          calls.map(() => String(Exit.succeed(1)))
        )
      })
    )
  )

  it.effect("is not repeated if its handler interrupts itself", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { exitOf, handled, page } = yield* setUp
        assert.isTrue(Exit.hasInterrupts(yield* exitOf(page.Quit())))
        assert.deepStrictEqual(handled, ["Quit"])
      })
    )
  )

  const large = { text: "x".repeat(maxMessageSize) }

  it.effect("fails with the name of the limit if it is too large", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { exitOf, page } = yield* setUp
        for (const call of [
          page.Save(large),
          page.Save(large, { discard: true }),
          Stream.runDrain(page.Search(large))
        ]) {
          const exit = yield* exitOf(Effect.asVoid(call))
          assert.include(Exit.isFailure(exit) ? Cause.pretty(exit.cause) : "", `maxMessageSize is ${maxMessageSize}`)
        }
        assert.deepStrictEqual(yield* exitOf(page.Save({ text: "a" })), Exit.succeed(1))
      })
    )
  )

  it.effect("arrives through the database if it is too large but persisted", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { exitOf, handled, page } = yield* setUp
        assert.isTrue(Exit.isSuccess(yield* exitOf(page.Store(large, { discard: true }))))
        assert.deepStrictEqual(yield* exitOf(page.Store(large)), Exit.succeed(maxMessageSize))
        assert.deepStrictEqual(handled, ["Store", "Store"])
        assert.deepStrictEqual(log, [])
      })
    )
  )
})
