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
  "line after a new activity in the middle",
  "new activity",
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
      if (fault === "new activity") yield* step("Check", typo)
      yield* Workflow.withCompensation(Activity.make({ name: "Reserve", execute: note("reserved") }), () =>
        note("released")
      )
      if (fault === "middle") yield* bug
      if (fault === "line after a new activity in the middle")
        yield* Effect.all([step("Check", step("Inner")), step("Screen"), bug])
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
        // A rolling deploy moves the order to another faulty server.
        yield* order.restart(versionOf(events, fault))
        assert.isTrue(Option.isNone(yield* order.poll))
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

  it.effect.each(["activity's schema", "middle", "line after a new activity", "new activity"] as const)(
    "is refunded after the rollback if it was cancelled during a fault in the %s",
    (fault) =>
      withLog(
        Effect.fnUntraced(function* (log) {
          const events: Array<string> = []
          const order = yield* startOrder(versionOf(events))
          yield* order.end("stop")
          yield* order.restart(versionOf(events, fault))
          if (fault.includes("new")) yield* order.pack()
          yield* order.cancel
          assert.strictEqual(yield* order.status, "open")
          assert.match(
            log.join("\n"),
            /interrupt also takes such a version, because this one doesn't get past the \w+ (Pay|Reserve)/
          )
          yield* order.end("stop")
          yield* order.restart(versionOf(events))
          assert.strictEqual(yield* order.status, "cancelled")
          assert.deepStrictEqual(events, ["reserved", "paid", "refunded", "released"])
        })
      )
  )
})

describe("an order that is held for its own data", () => {
  const Label = Workflow.make("Label", { payload: {}, idempotencyKey: () => "" })
  const label = WorkflowEngine.use((engine) => engine.execute(Label, { executionId: "label", payload: {} }))
  const badDate = Effect.sync(() => void new Date("31.12.2027").toISOString())
  const appOf = (events: Array<string>, rest: Body = Effect.andThen(packed, badDate), refund: Body = Effect.void) => {
    const note = (event: string) => Effect.sync(() => void events.push(event))
    const body = Effect.all([
      Workflow.withCompensation(step("Reserve", step("Inner")), () => note("released")),
      Workflow.withCompensation(step("Pay"), () => step("Refund", Effect.andThen(note("refunded"), refund))),
      rest
    ])
    return Order.toLayer(() => Effect.asVoid(body))
  }

  it.effect.each(["while it is held", "after a move", "after a kill", "while no runner is up"] as const)(
    "names both ways out, and is refunded if it is cancelled %s",
    (when) =>
      withLog(
        Effect.fnUntraced(function* (log) {
          const events: Array<string> = []
          const order = yield* startOrder(appOf(events))
          yield* order.pack()
          assert.match(log[0]!, /RangeError|Invalid time value/)
          assert.match(log[0]!, /roll back or deploy .*, or cancel it with interrupt, which runs its compensations$/)
          if (when !== "while it is held") yield* order.end(when === "after a kill" ? "kill" : "stop")
          if (when === "while no runner is up") yield* order.cancel
          if (when !== "while it is held") yield* order.restart(appOf(events))
          if (when !== "while no runner is up") {
            assert.deepStrictEqual([yield* order.status, events], ["open", []])
            yield* order.cancel
          }
          assert.deepStrictEqual([yield* order.status, events], ["cancelled", ["refunded", "released"]])
          assert.notMatch(log.join("\n"), /ended with a defect|No healthy runners/)
        })
      )
  )

  it.effect("fails if its refund does", () =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const order = yield* startOrder(appOf([], undefined, bug))
        yield* Effect.andThen(order.pack(), order.cancel)
        assert.strictEqual(yield* order.status, "failed")
        assert.include(log.at(-1), "has ended with a defect")
      })
    )
  )

  it.effect("cancels the child that it was waiting for", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const events: Array<string> = []
        const rest = Effect.all([label, Effect.all([packed, step("Check", Effect.sleep(1_000)), badDate])], {
          concurrency: 2,
          discard: true
        })
        const child = Effect.andThen(
          Workflow.withCompensation(step("Print"), () => Effect.sync(() => void events.push("shredded"))),
          packed
        )
        const order = yield* startOrder(
          Layer.merge(
            appOf(events, rest),
            Label.toLayer(() => child)
          )
        )
        yield* Effect.andThen(order.pack(), order.cancel)
        assert.strictEqual(yield* order.status, "cancelled")
        assert.sameMembers(events, ["shredded", "refunded", "released"])
      })
    )
  )

  it.effect("can be cancelled although a child that an activity has started ends during the hold", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const start = WorkflowEngine.use((engine) =>
          engine.execute(Label, { executionId: "label", payload: {}, discard: true })
        )
        const rest = Effect.all([step("Start", Effect.asVoid(start)), packed, badDate], { discard: true })
        const app = () =>
          Layer.merge(
            appOf([], rest),
            Label.toLayer(() => packed)
          )
        const order = yield* startOrder(app())
        yield* Effect.all([
          order.pack(),
          order.pack("Label", "label"),
          order.end("stop"),
          order.restart(app()),
          order.cancel
        ])
        assert.strictEqual(yield* order.status, "cancelled")
      })
    )
  )

  it.effect("isn't cancelled by a version that stops before the compensation of a child", () =>
    withLog(
      Effect.fnUntraced(function* () {
        const events: Array<string> = []
        const undone = Workflow.withCompensation(label, () => Effect.sync(() => void events.push("shredded")))
        const versionOf = (first: Body) =>
          Layer.merge(
            appOf(events, Effect.all([first, Effect.asVoid(undone), packed], { discard: true })),
            Label.toLayer(() => Effect.void)
          )
        const order = yield* startOrder(versionOf(Effect.void))
        yield* Effect.all([order.end("stop"), order.restart(versionOf(typo)), order.cancel])
        assert.deepStrictEqual([yield* order.status, events], ["open", []])
        yield* Effect.all([order.end("stop"), order.restart(versionOf(Effect.void))])
        assert.deepStrictEqual([yield* order.status, events], ["cancelled", ["shredded", "refunded", "released"]])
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

  const slow = Effect.interruptible(Effect.sleep("25 seconds"))
  const race = DurableDeferred.raceAll({
    name: "Quote",
    success: Schema.Void,
    error: Schema.Never,
    effects: [step("Ask"), step("Guess", Effect.sleep("1 second"))]
  })
  const chain = (name: string, length: number) =>
    Effect.forEach(Array.from({ length }), (_, index) => step(`${name}/${index}`, Effect.sleep(10)))
  const replays: Record<string, Effect.Effect<unknown, never, Effect.Services<Body>>> = {
    "an activity inside another": Effect.all([step("Pay", step("Inner")), step("Ship", slow), bug]),
    "the activities of a finished race": Effect.all([race, step("Ship", slow), bug]),
    "an activity inside the one that throws": step("Ship", Effect.all([step("Inner"), slow, bug], { discard: true })),
    "the steps beside an activity that throws": Effect.all(
      [
        Effect.andThen(chain("Pack", 20), slow),
        Effect.all([Effect.sleep(1_000), step("Ship", Effect.andThen(slow, bug))])
      ],
      { concurrency: 2 }
    )
  }

  it.effect.each(Object.entries(replays))("in a replay after a kill, which may skip %s", ([, body]) =>
    withLog(
      Effect.fnUntraced(function* (log) {
        const app = () => Order.toLayer(() => Effect.asVoid(body))
        const order = yield* startOrder(app())
        yield* Effect.all([order.end("kill"), order.restart(app()), order.pack()])
        assert.strictEqual(yield* order.status, "failed", log.join())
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
