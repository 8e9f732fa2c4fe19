import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import { Effect, Layer } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { Statement } from "effect/sql"
import { TestClock } from "effect/testing"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const Cart = Entity.make("Cart", [Rpc.make("Touch"), Rpc.make("Store").annotate(ClusterSchema.Persisted, true)])

/** Starts entities on the first of two nodes, and counts that node's reads of messages in each turn of the event loop. */
const setUp = Effect.fnUntraced(function* (entities: number, save = Effect.void) {
  const counts = { stopped: 0, reads: 0, mostReads: 0 }
  const counter = Layer.succeed(Statement.CurrentTransformer, (statement) =>
    Effect.sync(() => {
      if (!statement.compile()[0].includes("last_read IS NULL")) return statement
      if (counts.reads++ === 0) setImmediate(() => (counts.reads = 0))
      counts.mostReads = Math.max(counts.mostReads, counts.reads)
      return statement
    })
  )
  const setup = Effect.addFinalizer(() => Effect.map(save, () => counts.stopped++))
  const CartsLive = Cart.toLayer(Effect.as(setup, { Touch: () => Effect.void, Store: () => Effect.void })).pipe(
    Layer.provideMerge(EffectCluster.layer(settings({ entityMaxIdleTime: "30 seconds" })))
  )
  const { nodes, run } = yield* TestNodes.make(["a", "b"])
  const carts = yield* Effect.provide(Cart.client, yield* nodes.a.build(Layer.provide(CartsLive, counter)))
  const calls = Array.from({ length: entities }, (_, index) => carts(`cart-${index}`).Touch())
  yield* run(Effect.all(calls, { concurrency: 50 }))
  counts.mostReads = 0
  const events = {
    "a node joins": Effect.andThen(nodes.b.build(CartsLive), run(Effect.sleep("10 seconds"))),
    "their node stops": nodes.a.stop,
    "they become idle": Effect.repeat(run(Effect.sleep("40 seconds")), { times: 1 })
  }
  return { carts, counts, events }
})

describe("a node on SQLite", () => {
  for (const [kind, save] of Object.entries({ immediately: Effect.void, "after a save": Effect.yieldNow })) {
    it.effect.each(["a node joins", "their node stops", "they become idle"])(
      `reads only a few times in one turn if its entities stop ${kind} because %s`,
      (event) =>
        withLog(
          Effect.fnUntraced(function* () {
            const { counts, events } = yield* setUp(400, save)
            yield* events[event]
            assert.isAbove(counts.stopped, 100)
            assert.isAbove(counts.mostReads, 0)
            assert.isBelow(counts.mostReads, 10)
          })
        )
    )
  }

  it.effect("finishes 50 persisted calls in a row within one adjustment of the test clock", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { carts, counts, events } = yield* setUp(1)
        yield* events["they become idle"]
        assert.strictEqual(counts.stopped, 1)
        let finished = 0
        const call = Effect.map(carts("ada").Store(), () => finished++)
        yield* Effect.forkChild(Effect.replicateEffect(call, 50))
        yield* TestClock.adjust("1 second")
        assert.strictEqual(finished, 50)
      })
    )
  )
})
