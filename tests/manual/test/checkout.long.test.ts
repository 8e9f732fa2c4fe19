/** Runs the order with a compensation from the guide to workflows. */
import { assert, describe, it } from "@effect/vitest"
import { logTo } from "@gc/harness/logs"
import { until } from "@gc/harness/until"
import { Effect, Fiber, Layer, References, Result } from "effect"
import { importInProject } from "./support/project.ts"
import { EngineLive } from "./support/workflowEngine.ts"
import { blockWith, helpers } from "./support/workflowsGuide.ts"

/** Starts a node with a shop whose order is cancelled during the step `cancelledIn`. A step throws while it is in `broken`. */
const startShop = Effect.fnUntraced(function* (cancelledIn: string) {
  const { Checkout, CheckoutLive, Shop } = yield* importInProject(blockWith("CheckoutLive"), helpers)
  const done: Array<string> = []
  const errors: Array<string> = []
  const broken = new Set<string>()
  let failures = 0
  const step = (name: string) => () =>
    Effect.sync(() => {
      if (broken.has(name)) throw new Error(`connection ${++failures} broke`)
      done.push(name)
    })
  const ShopLive = Layer.succeed(Shop, {
    pay: step("pay"),
    refund: step("refund"),
    ship: step("ship"),
    isCancelled: () => Effect.map(step("check")(), () => done.includes(cancelledIn))
  })
  const App: Layer.Layer<never> = CheckoutLive.pipe(
    Layer.provide(ShopLive),
    Layer.provideMerge(EngineLive),
    Layer.provideMerge([logTo(errors), Layer.succeed(References.MinimumLogLevel, "Error")])
  )
  const execute: Effect.Effect<void, string> = Checkout.execute({ id: "1" })
  const order = Effect.provide(Effect.result(execute), yield* Layer.build(App))
  return { broken, done, errors, failed: until("a step has failed", () => failures > 0), order }
})

describe.each([
  [
    "refunds an order that is cancelled during its payment",
    "pay",
    ["pay", "check", "refund"],
    Result.fail("cancelled")
  ],
  ["ships an order that is cancelled too late", "ship", ["pay", "check", "ship"], Result.succeed(undefined)]
])("the checkout in the guide to workflows %s", (_, cancelledIn, steps, expected) => {
  it.live("if nothing fails", () =>
    Effect.gen(function* () {
      const { done, order } = yield* startShop(cancelledIn)
      assert.deepStrictEqual(yield* order, expected)
      assert.deepStrictEqual(done, steps)
    })
  )

  it.live.each(steps)("if the step %s fails at first and the caller gives up, and logs that failure", (step) =>
    Effect.gen(function* () {
      const { broken, done, errors, failed, order } = yield* startShop(cancelledIn)
      broken.add(step)
      const caller = yield* Effect.forkChild(order)
      yield* failed
      yield* Fiber.interrupt(caller)
      broken.clear()
      yield* until("the order has finished without a caller", () => done.length === steps.length)
      assert.deepStrictEqual(yield* order, expected)
      assert.deepStrictEqual(done, steps)
      assert.include(errors.join("\n"), "connection 1 broke")
    })
  )
})
