/** Runs the payroll from the guide to workflows. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import { until } from "@gc/harness/until"
import { Effect, Exit, Latch, Layer } from "effect"
import { importInProject } from "./support/project.ts"
import { EngineLive } from "./support/workflowEngine.ts"
import { blockWith, type Edit, edited, helpers, makeDecide } from "./support/workflowsGuide.ts"

const everything = ["paid ada", "paid bob", "paid eve", "closed May"]

/** A shortened timer is still stored, so the body runs again after it. */
const shorten = (duration: string): Edit => [`"${duration}"`, '"200 millis", inMemoryThreshold: 0']

/** Runs the test's `app.before` at the start of an activity's work. */
const hook = (work: string): Edit => [work, `Effect.andThen(app.before, ${work})`]
const pay = "Effect.log(`paid ${user}`)"
const close = "Effect.log(`closed ${month}`)"

/** Starts a node with the edited payroll. The edits can use `app`, which stands for the reader's own code. */
const startPayroll = Effect.fnUntraced(function* (edits: ReadonlyArray<Edit>, app: object = {}) {
  const guide = yield* importInProject('export * from "./payroll.ts"\nexport * from "./status.ts"', {
    ...helpers,
    "payroll.ts": `${edited(blockWith("PayrollLive"), [shorten("2 minutes"), ...edits])}\nexport const app = {}`,
    "status.ts": blockWith("statusOf")
  })
  Object.assign(guide.app, app)
  const lines: Array<string> = []
  const App: Layer.Layer<never> = guide.PayrollLive.pipe(
    Layer.provideMerge(EngineLive),
    Layer.provideMerge(logTo(lines))
  )
  const services = yield* Layer.build(App)
  const run = <A = void>(effect: Effect.Effect<A>) => Effect.provide(effect, services)
  const status = run<string>(guide.statusOf("May"))
  return {
    start: run(guide.Payroll.execute({ month: "May" }, { discard: true })),
    answer: (value: boolean) => run(guide.answer("May", value)),
    status,
    untilStatus: (expected: string) =>
      until(
        `the status is "${expected}"`,
        () => Effect.map(status, (actual) => actual === expected),
        () => lines
      ),
    /** Waits for the payroll to succeed, and returns what it has done. */
    finish: Effect.map(run(guide.Payroll.execute({ month: "May" })), () =>
      lines.filter((line) => /^(paid|closed) /.test(line))
    )
  }
})

describe("the payroll in the guide to workflows", () => {
  it.live("pays everyone once after an approval, and cleans up once at the end", () =>
    Effect.gen(function* () {
      const { answer, finish, start } = yield* startPayroll([])
      yield* start
      yield* answer(true)
      assert.deepStrictEqual(yield* finish, everything)
    })
  )

  it.live("pays nobody if its deadline passes, and cleans up once at the end", () =>
    Effect.gen(function* () {
      const { finish } = yield* startPayroll([shorten("2 days")])
      assert.deepStrictEqual(yield* finish, ["closed May"])
    })
  )

  it.live.each([
    { step: "a payment", work: pay },
    { step: "its clean-up", work: close }
  ])("succeeds if $step throws at first", ({ work }) =>
    Effect.gen(function* () {
      let attempts = 0
      const before = Effect.sync(() => assert.isAbove(++attempts, 2, "the connection broke"))
      const { answer, finish } = yield* startPayroll([hook(work)], { before })
      yield* answer(true)
      assert.deepStrictEqual(yield* finish, everything)
      assert.isAbove(attempts, 2)
    })
  )
})

describe("the status in the guide to workflows", () => {
  it.live("follows a payroll from before its start to its success", () =>
    Effect.gen(function* () {
      const [isPaying, mayPay] = [yield* Latch.make(), yield* Latch.make()]
      const before = Effect.andThen(isPaying.open, mayPay.await)
      const { answer, finish, start, status, untilStatus } = yield* startPayroll([hook(pay)], { before })
      assert.strictEqual(yield* status, "running or unknown")
      yield* start
      yield* untilStatus("waiting")
      yield* answer(true)
      yield* isPaying.await
      assert.strictEqual(yield* status, "running or unknown")
      yield* mayPay.open
      yield* finish
      assert.strictEqual(yield* status, "succeeded")
    })
  )

  it.live("reports a payroll as failed if its clean-up throws and doesn't retry", () =>
    Effect.gen(function* () {
      const { answer, finish, status } = yield* startPayroll([[`retried(${close})`, 'Effect.die("broken")']])
      yield* answer(false)
      assert.isTrue(Exit.isFailure(yield* Effect.exit(finish)))
      assert.strictEqual(yield* status, "failed")
    })
  )
})

describe("the strict deadline in the guide to workflows", () => {
  const lastStep: ReadonlyArray<Edit> = [
    ["const isApproved = yield*", "yield*"],
    [
      "if (!isApproved)",
      `const isApproved = yield* Activity.make({
        name: "Decide",
        success: Schema.Boolean,
        execute: retried(app.decide(false))
      })
      if (!isApproved)`
    ]
  ]

  /** The tests call `decide` as a route would, and choose the race's winner with the timer. */
  const startStrict = Effect.fnUntraced(function* (edits: ReadonlyArray<Edit>) {
    const decide = yield* makeDecide(SqliteClient.layer({ filename: ":memory:" }))
    return { ...(yield* startPayroll([...lastStep, ...edits], { decide })), decide }
  })

  it.live.each([
    { does: "accepts a timely answer that wins the race", isTimely: true, done: everything },
    { does: "rejects a late answer that wins the race", isTimely: false, done: ["closed May"] }
  ])("$does", ({ done, isTimely }) =>
    Effect.gen(function* () {
      const { answer, decide, finish, start, untilStatus } = yield* startStrict([])
      yield* start
      yield* untilStatus("waiting")
      assert.strictEqual(yield* decide(isTimely), isTimely)
      yield* answer(true)
      assert.deepStrictEqual(yield* finish, done)
    })
  )

  it.live("accepts a timely answer although the timer wins the race", () =>
    Effect.gen(function* () {
      const { decide, finish } = yield* startStrict([shorten("2 days")])
      // The answer is never sent, as if its process had died after saving it.
      assert.isTrue(yield* decide(true))
      assert.deepStrictEqual(yield* finish, everything)
    })
  )

  it.live("pays nobody without an answer, and says so to a timely answer whose insert was delayed", () =>
    Effect.gen(function* () {
      const { decide, finish } = yield* startStrict([shorten("2 days")])
      assert.deepStrictEqual(yield* finish, ["closed May"])
      assert.isFalse(yield* decide(true))
    })
  )
})
