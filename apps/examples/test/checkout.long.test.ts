/** Runs the order with a compensation from the guide to workflows. */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import { afterAll, assert, beforeAll, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as Tcp from "@gc/transport-tcp"
import { Effect, Layer, References, Result } from "effect"
import { ClusterWorkflowEngine } from "effect/cluster"
import { mkdirSync, rmSync, writeFileSync } from "node:fs"
import { codeOf } from "./support/snippets.ts"

/** A folder next to src, where imports find the packages. */
const place = new URL("../.checkout/", import.meta.url)
const file = new URL("checkout.ts", place)

const EngineLive = ClusterWorkflowEngine.layer.pipe(
  Layer.provide(EffectCluster.layer({ shardingConfig: { shardsPerGroup: 1 } })),
  Layer.provide(Cluster.layer({ cluster: "shop", cookie: `hex:${"5a".repeat(32)}` })),
  Layer.provide([
    Static.layer([]),
    Tcp.layer({ host: "127.0.0.1", port: 0 }),
    SqliteClient.layer({ filename: ":memory:" })
  ])
)

describe("the checkout in the guide to workflows", () => {
  beforeAll(() => {
    mkdirSync(place, { recursive: true })
    writeFileSync(file, codeOf("docs/guides/workflows.md", "ts").find((code) => code.includes("CheckoutLive")) ?? "")
  })
  afterAll(() => rmSync(place, { recursive: true, force: true }))

  it.live.each([
    ["refunds an order that is cancelled during its payment", "pay", ["pay", "refund"], Result.fail("cancelled")],
    ["ships an order that is cancelled too late", "ship", ["pay", "ship"], Result.succeed(undefined)]
  ] as const)("%s", ([, cancelledIn, steps, expected]) =>
    Effect.gen(function* () {
      const { Checkout, CheckoutLive, Shop } = yield* Effect.promise(() => import(file.href))
      const done: Array<string> = []
      const step = (name: string) => () => Effect.sync(() => void done.push(name))
      const isCancelled = () => Effect.sync(() => done.includes(cancelledIn))
      const ShopLive = Layer.succeed(Shop, {
        pay: step("pay"),
        refund: step("refund"),
        ship: step("ship"),
        isCancelled
      })
      const App: Layer.Layer<never> = CheckoutLive.pipe(Layer.provide(ShopLive), Layer.provideMerge(EngineLive))
      const order: Effect.Effect<void, string> = Checkout.execute({ id: "1" })
      assert.deepStrictEqual(yield* Effect.provide(Effect.result(order), App), expected)
      assert.deepStrictEqual(done, [...steps])
    }).pipe(Effect.provideService(References.MinimumLogLevel, "Error"))
  )
})
