/** Runs the order with a compensation from the guide to workflows. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import { logTo } from "@gc/harness/logs"
import { until } from "@gc/harness/until"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Fiber, Layer, References, Result } from "effect"
import { ClusterWorkflowEngine } from "effect/cluster"
import { importInProject } from "./support/project.ts"
import { codeOf } from "./support/snippets.ts"

const EngineLive = ClusterWorkflowEngine.layer.pipe(
  Layer.provide(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 1 } })),
  Layer.provide(Cluster.layer({ cluster: "shop", cookie: `hex:${"5a".repeat(32)}` })),
  Layer.provide([
    Static.layer([]),
    Tcp.layer({ host: "127.0.0.1", port: 0 }),
    SqliteClient.layer({ filename: ":memory:" })
  ])
)

const page = codeOf("docs/guides/workflows.md", "ts").find((code) => code.includes("CheckoutLive")) ?? ""

/** Starts a node with a shop whose order is cancelled during the step `cancelledIn`. A step throws while it is in `broken`. */
const startShop = Effect.fnUntraced(function* (cancelledIn: string) {
  const { Checkout, CheckoutLive, Shop } = yield* importInProject(page.replace("5 seconds", "20 millis"))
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
