/** What becomes of a waiting workflow when a faulty version wakes it. */
import { assert, describe, it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as Option from "effect/Option"
import * as Schema from "effect/Schema"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import { type Body, Order, Packed, startOrder } from "./support/orders.ts"
import { serve } from "./support/served.ts"
import { withLog } from "./support/virtualNodes.ts"

const bug = Effect.sync((): void => {
  throw new Error("no such country")
})

const typo = Effect.sync((): void => void Object().address.country)

const faults = [
  "activity's schema",
  "answer's schema",
  "child's schema",
  "first line",
  "line after a new activity",
  "middle",
  "line before the wait",
  "line after the wait",
  "last line"
] as const

const step = (name: string, execute: Body = Effect.void) => Activity.make({ name, execute })
const packed = DurableDeferred.await(Packed)

describe("a paid order", () => {
  const versionOf = (events: Array<string>, fault?: (typeof faults)[number]) => {
    const note = (event: string) => Effect.sync(() => void events.push(event))
    const schemaOf = (place: typeof fault) => (fault === place ? Schema.Int : Schema.String) as Schema.String
    const Label = Workflow.make("Label", { payload: {}, success: schemaOf("child's schema"), idempotencyKey: () => "" })
    const body = Effect.gen(function* () {
      if (fault === "first line") yield* bug
      if (fault === "line after a new activity") yield* Effect.andThen(step("Check"), bug)
      yield* Workflow.withCompensation(Activity.make({ name: "Reserve", execute: note("reserved") }), () =>
        note("released")
      )
      if (fault === "middle") yield* bug
      yield* Workflow.withCompensation(
        Activity.make({
          name: "Pay",
          success: schemaOf("activity's schema"),
          execute: Effect.as(note("paid"), "receipt")
        }),
        () => Activity.make({ name: "Refund", execute: note("refunded") })
      )
      yield* (yield* WorkflowEngine).execute(Label, { executionId: "label", payload: {} })
      if (fault === "line before the wait") yield* typo
      if (fault === "answer's schema")
        yield* DurableDeferred.await(DurableDeferred.make("Packed", { success: Schema.Int }))
      else yield* DurableDeferred.await(Packed)
      if (fault === "line after the wait") yield* typo
      yield* Activity.make({ name: "Ship", execute: note("shipped") })
      if (fault === "last line") yield* typo
    })
    return Layer.merge(
      Order.toLayer(() => body),
      Label.toLayer(() => Effect.succeed("label"))
    )
  }

  it.effect.each(faults)("waits with an error, and is shipped after the rollback of a fault in the %s", (fault) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const events: Array<string> = []
        const order = yield* startOrder(versionOf(events))
        yield* order.end("stop")
        yield* order.restart(versionOf(events, fault))
        yield* order.pack()
        assert.isTrue(Option.isNone(yield* order.poll))
        assert.match(log.join("\n"), /^Workflow\/Order "1" is waiting, because .*; roll back/m)
        yield* order.end("stop")
        yield* order.restart(versionOf(events))
        assert.strictEqual(yield* order.status, "succeeded")
        assert.deepStrictEqual(events, ["reserved", "paid", "shipped"])
      })
    )
  )

  it.effect("waits if the only step that a faulty version misses is a timer", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const timer = DurableClock.sleep({ name: "Delay", duration: "40 seconds", inMemoryThreshold: 1 })
        const order = yield* startOrder(Order.toLayer(() => timer))
        yield* order.end("stop")
        yield* order.restart(Order.toLayer(() => Effect.andThen(bug, timer)))
        yield* order.pack()
        assert.strictEqual(yield* order.status, "open")
        yield* order.end("stop")
        yield* order.restart(Order.toLayer(() => timer))
        assert.strictEqual(yield* order.status, "succeeded")
      })
    )
  )

  it.effect.each(["activity's schema", "middle"] as const)(
    "is refunded after the rollback if it was cancelled during a fault in the %s",
    (fault) =>
      withLog(
        Effect.fnUntraced(function* () {
          const events: Array<string> = []
          const order = yield* startOrder(versionOf(events))
          yield* order.end("stop")
          yield* order.restart(versionOf(events, fault))
          yield* order.cancel
          assert.strictEqual(yield* order.status, "open")
          yield* order.end("stop")
          yield* order.restart(versionOf(events))
          assert.strictEqual(yield* order.status, "cancelled")
          assert.deepStrictEqual(events, ["reserved", "paid", "refunded", "released"])
        })
      )
  )
})

describe("many held executions", () => {
  it.effect("are counted within seconds, and only some are named", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const { callers, run } = yield* serve(
          Order.toLayer(() => Effect.all([step("Pay"), packed, typo], { discard: true }))
        )
        const engine = Context.get(callers.local, WorkflowEngine)
        const ids = Array.from({ length: 25 }, (_, index) => `${index}`)
        const forAll = (action: (executionId: string) => Effect.Effect<unknown>) =>
          run(Effect.andThen(Effect.forEach(ids, action), Effect.sleep("10 seconds")))
        yield* forAll((executionId) => engine.execute(Order, { executionId, payload: {}, discard: true }))
        yield* forAll((executionId) =>
          engine.deferredDone(Packed, {
            workflowName: "Order",
            executionId,
            deferredName: Packed.name,
            exit: Exit.void
          })
        )
        assert.match(log[0]!, /has thrown an exception at .*faultyVersions\.long\.test\.ts/)
        assert.match(log.at(-1)!, /^25 executions of workflows are waiting on this node/)
        yield* run(Effect.sleep("30 seconds"))
        assert.lengthOf(log, 11, log.join("\n"))
      })
    )
  )
})

describe("an exception is final", () => {
  const bodies: Record<string, Body> = {
    "before any step": bug,
    "in a first run": Effect.all([step("Pay"), step("Ship", step("Inner")), bug], { discard: true }),
    "after a wait": Effect.all([step("Pay"), packed, bug], { discard: true }),
    "after an activity inside another": Effect.all([step("Pay", step("Inner")), packed, bug], { discard: true }),
    "in an activity": Effect.all([step("Pay"), packed, step("Ship", bug)], { discard: true }),
    "in a finalizer": Effect.andThen(
      Workflow.addFinalizer(() => bug),
      packed
    )
  }

  it.effect.each(Object.entries(bodies))("and is logged once with its cause %s", ([, body]) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const causes: Array<string> = []
        const logger = Logger.make(({ cause }) => void causes.push(Cause.pretty(cause)))
        const order = yield* Effect.provide(
          startOrder(Order.toLayer(() => body)),
          Logger.layer([logger], { mergeWithExisting: true })
        )
        yield* order.pack()
        assert.strictEqual(yield* order.status, "failed")
        assert.deepStrictEqual(log, [`Workflow/Order "1" has ended with a defect, and won't be tried again:`])
        assert.include(causes.join(), "no such country")
      })
    )
  )

  it.effect("after the timer of a finished race has fired", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const race = DurableDeferred.raceAll({
          name: "Check",
          success: Schema.Void,
          error: Schema.Never,
          effects: [
            DurableClock.sleep({ name: "Deadline", duration: "25 seconds", inMemoryThreshold: 1 }),
            step("Ask", Effect.sleep("1 second"))
          ]
        })
        const body = Effect.all([race, packed, step("Ship", Effect.sleep("25 seconds")), bug], { discard: true })
        const order = yield* startOrder(Order.toLayer(() => body))
        yield* order.pack()
        yield* order.pack()
        assert.strictEqual(yield* order.status, "failed", log.join())
      })
    )
  )

  const Label = Workflow.make("Label", {
    payload: { to: Schema.Unknown },
    success: Schema.Int,
    idempotencyKey: () => ""
  })
  const children = {
    "returns a value that its schema rejects": { to: "", result: Effect.succeed(1.5) },
    "fails to decode something": { to: "", result: Effect.orDie(Schema.decodeEffect(Schema.Int)(1.5)) },
    "gets a payload that can't be stored": { to: 1n, result: Effect.succeed(1) }
  }

  it.effect.each(Object.entries(children))("if a child %s", ([, { result, to }]) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const body = WorkflowEngine.use((engine) => engine.execute(Label, { executionId: "label", payload: { to } }))
        const order = yield* startOrder(
          Layer.merge(
            Order.toLayer(() => Effect.asVoid(body)),
            Label.toLayer(() => result)
          )
        )
        assert.strictEqual(yield* order.status, "failed", log.join())
      })
    )
  )

  it.effect("if a crash has cut its compensation short", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const versionOf = (refund: Body) =>
          Order.toLayer(() =>
            Effect.andThen(
              Workflow.withCompensation(step("Pay"), () => step("Refund", refund)),
              bug
            )
          )
        const order = yield* startOrder(versionOf(Effect.interruptible(Effect.sleep("25 seconds"))))
        yield* order.end("kill")
        let refunds = 0
        yield* order.restart(versionOf(Effect.sync(() => void refunds++)))
        assert.deepStrictEqual([yield* order.status, refunds], ["failed", 1], log.join())
      })
    )
  )
})
