import { assert, describe, it } from "@effect/vitest"
import { TestNodes } from "@gc/testkit"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import * as DurableClock from "effect/workflow/DurableClock"
import * as Workflow from "effect/workflow/Workflow"
import * as EffectCluster from "../src/index.ts"
import { settings, withLog } from "./support/virtualNodes.ts"

const entityOf = <const Type extends string>(type: Type) =>
  Entity.make(type, [
    Rpc.make("Ask"),
    Rpc.make("Book", { payload: { n: Schema.Int }, success: Schema.Int }).annotate(ClusterSchema.Persisted, true),
    Rpc.make("Rows", { success: Schema.Int, stream: true }).annotate(ClusterSchema.Persisted, true)
  ])

const [Cart, Coupon] = [entityOf("Cart"), entityOf("Coupon")]

const layerOf = <Type extends string>(entity: ReturnType<typeof entityOf<Type>>, booked: Array<number> = []) =>
  entity.toLayer({
    Ask: () => Effect.void,
    Book: ({ payload: { n } }) => Effect.sync(() => (booked.push(n), n)),
    Rows: () => Stream.make(1, 2)
  })

const Refund = Workflow.make("Refund", {
  payload: { id: Schema.String },
  success: Schema.String,
  idempotencyKey: ({ id }) => id
})

const RefundLive = Refund.toLayer(({ id }) =>
  Effect.as(DurableClock.sleep({ name: "Wait", duration: "2 seconds", inMemoryThreshold: 0 }), id)
)

const options = settings({ entityMessagePollInterval: "1 second", unprocessedMessageBatchSize: 4 })

/** The first version of an app. */
const OldLive = layerOf(Cart).pipe(
  Layer.provideMerge(ClusterWorkflowEngine.layer),
  Layer.provideMerge(EffectCluster.layer(options))
)

const pastTimeout = Effect.sleep("4 seconds")

const numbers = Array.from({ length: 12 }, (_, index) => index)

const forAll = <A, E, R>(each: (n: number) => Effect.Effect<A, E, R>) =>
  Effect.forEach(numbers, each, { concurrency: "unbounded" })

describe.each(["the caller's node", "another node"])("a type that is missing on %s, which owns the shard,", (owner) => {
  const setUp = Effect.gen(function* () {
    const { nodes, run } = yield* TestNodes.make(["old", "other"])
    const old = yield* nodes.old.build(OldLive)
    const caller = owner === "another node" ? yield* nodes.other.build(EffectCluster.layerClientOnly(options)) : old
    const [cart, coupon] = yield* Effect.provide(Effect.all([Cart.client, Coupon.client]), caller)
    yield* run(pastTimeout)
    return { cart, coupon, nodes, old, run }
  })

  it.effect("ends a call that isn't persisted with a defect that names it", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { coupon, run } = yield* setUp
        for (const discard of [false, true]) {
          const exit = yield* run(Effect.exit(Effect.timeout(coupon("one").Ask(undefined, { discard }), "5 seconds")))
          assert.include(Exit.isFailure(exit) ? Cause.pretty(exit.cause) : "", "Entity type 'Coupon' not registered")
        }
      })
    )
  )

  it.effect("lets persisted messages wait with one warning, and handles them in order once it is there", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { cart, coupon, nodes, old, run } = yield* setUp
        for (const n of numbers) yield* run(coupon("one").Book({ n }, { discard: true }))
        const answer = yield* Effect.forkChild(coupon("two").Book({ n: 100 }))
        const rows = yield* Effect.forkChild(Stream.runCollect(coupon("three").Rows()))
        // More messages are waiting than one read returns, and they must not hold up those of other types.
        assert.strictEqual(yield* run(Effect.timeout(cart("one").Book({ n: 1 }), "900 millis")), 1)
        yield* run(pastTimeout)
        assert.lengthOf(log, 1, log.join("\n"))
        assert.match(log[0] ?? "", /^persisted messages for Coupon are waiting/)

        const booked: Array<number> = []
        yield* nodes.old.build(Layer.provide(layerOf(Coupon, booked), Layer.succeedContext(old)))
        assert.deepStrictEqual(yield* run(Effect.all([Fiber.join(answer), Fiber.join(rows)])), [100, [1, 2]])
        assert.deepStrictEqual(booked, [...numbers, 100])
      })
    )
  )
})

describe("a workflow that only new nodes have", () => {
  const NewLive = Layer.provideMerge(RefundLive, OldLive)
  const refund = (n: number) => Refund.execute({ id: `${n}` })

  it.effect("finishes all its executions once the old node has gone", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { nodes, run } = yield* TestNodes.make(["old", "new"])
        yield* nodes.old.build(OldLive)
        const services = yield* nodes.new.build(NewLive)
        yield* run(pastTimeout)
        const refunds = yield* Effect.forkChild(Effect.provide(forAll(refund), services))
        yield* run(pastTimeout)
        assert.isUndefined(refunds.pollUnsafe())
        yield* nodes.old.stop
        assert.deepStrictEqual(yield* run(Fiber.join(refunds)), numbers.map(String))
      })
    )
  )

  it.effect("survives a rollback during which its timers fire", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { nodes, run } = yield* TestNodes.make(["new", "old", "fixed"])
        const services = yield* nodes.new.build(NewLive)
        const started = forAll((n) => Refund.execute({ id: `${n}` }, { discard: true }))
        yield* run(Effect.andThen(Effect.provide(started, services), Effect.sleep("1500 millis")))
        yield* nodes.new.stop
        yield* nodes.old.build(OldLive)
        yield* run(Effect.andThen(pastTimeout, pastTimeout))
        yield* nodes.old.stop
        const fixed = yield* nodes.fixed.build(NewLive)
        const refunds = Effect.timeout(forAll(refund), "20 seconds")
        assert.deepStrictEqual(yield* run(Effect.provide(refunds, fixed)), numbers.map(String))
      })
    )
  )
})

describe("a persisted stream whose first value is ready immediately", () => {
  it.effect("reaches a caller on another node", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const { nodes, run } = yield* TestNodes.make(["runner", "reader"])
        yield* nodes.runner.build(OldLive)
        const cart = yield* Effect.provide(
          Cart.client,
          yield* nodes.reader.build(EffectCluster.layerClientOnly(options))
        )
        yield* run(cart("one").Ask())
        for (const id of ["one", "two"]) {
          assert.deepStrictEqual(yield* run(Effect.timeout(Stream.runCollect(cart(id).Rows()), "10 seconds")), [1, 2])
        }
      })
    )
  )
})
