import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import { TestNodes } from "@gc/testkit"
import { Clock, Effect, Layer } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { SqlClient } from "effect/sql/SqlClient"
import * as EffectCluster from "../src/index.ts"
import { makeDatabase } from "./endings/database.ts"

const Desk = Entity.make("Desk", [Rpc.make("Ask"), Rpc.make("Store").annotate(ClusterSchema.Persisted, true)])

/**
 * Lets the desks become idle together, and calls each again as soon as its finalizer runs. Only the first copy of a desk has a
 * finalizer. Returns the seconds that each of those calls took, the finalizers that have ended, and the warnings about two copies.
 */
const play = (ids, finalizer) => {
  const lines = []
  return Effect.gen(function* () {
    const { clientOf } = yield* makeDatabase(2)
    const database = Layer.effect(SqlClient, clientOf({ refuse: 0, hang: 0, loseAnswers: 0 }, Effect.void))
    const { nodes, run } = yield* TestNodes.make(["a"])
    const [started, closing, ended, waits] = [new Set(), new Set(), [], []]
    const setup = Effect.gen(function* () {
      const { entityId } = yield* Entity.CurrentAddress
      const desk = yield* Desk.client
      const close = Effect.gen(function* () {
        closing.add(entityId)
        yield* Effect.sleep("1 second")
        yield* Effect.orDie(finalizer(desk, entityId))
        ended.push(entityId)
      })
      if (ids.includes(entityId) && !started.has(entityId)) yield* Effect.addFinalizer(() => close)
      started.add(entityId)
      return { Ask: () => Effect.void, Store: () => Effect.void }
    })
    const callTwice = Effect.fnUntraced(function* (id) {
      const desk = (yield* Desk.client)(id)
      yield* desk.Ask()
      while (!closing.has(id)) yield* Effect.sleep("100 millis")
      const began = yield* Clock.currentTimeMillis
      yield* desk.Ask()
      waits.push(Math.round(((yield* Clock.currentTimeMillis) - began) / 1_000))
    })
    const calls = Effect.forkScoped(Effect.forEach(ids, callTwice, { concurrency: "unbounded" }))
    const app = Layer.provide(Layer.effectDiscard(calls), Desk.toLayer(setup, { maxIdleTime: "2 seconds" }))
    yield* nodes.a.build(app.pipe(Layer.provide(EffectCluster.layer()), Layer.provide(database)))
    yield* run(Effect.sleep("90 seconds"))
    const warnings = lines.filter((line) => line.includes("previous copy is still running"))
    return { waits, ended: ids.filter((id) => ended.includes(id)), warnings: warnings.length }
  }).pipe(Effect.provide(logTo(lines)))
}

describe.each(["Ask", "Store"])("a finalizer that awaits %s", (tag) => {
  it.effect("of its own entity gets its answer after 30 seconds, with a warning", () =>
    Effect.gen(function* () {
      const outcome = yield* play(["one"], (desk, id) => desk(id)[tag]())
      assert.deepStrictEqual(outcome, { waits: [30], ended: ["one"], warnings: 1 })
    })
  )

  it.effect("of an entity whose finalizer calls back gets its answer too", () =>
    Effect.gen(function* () {
      const { ended, waits, warnings } = yield* play(["one", "two"], (desk, id) =>
        desk(id === "one" ? "two" : "one")[tag]()
      )
      assert.deepStrictEqual([ended, waits.length], [["one", "two"], 2])
      assert.isAbove(warnings, 0)
    })
  )
})

it.effect("a finalizer that awaits its own entity through a promise gets its answer too", () =>
  Effect.gen(function* () {
    const outcome = yield* play(["one"], (desk, id) => Effect.promise(() => Effect.runPromise(desk(id).Ask())))
    assert.deepStrictEqual(outcome, { waits: [30], ended: ["one"], warnings: 1 })
  })
)

it.effect("a slow finalizer that doesn't need its own entity ends before the next copy starts", () =>
  Effect.gen(function* () {
    const outcome = yield* play(["one"], (desk) => Effect.andThen(desk("other").Store(), Effect.sleep("27 seconds")))
    assert.deepStrictEqual(outcome, { waits: [28], ended: ["one"], warnings: 0 })
  })
)
