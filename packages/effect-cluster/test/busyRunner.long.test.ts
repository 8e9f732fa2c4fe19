import { assert, it } from "@effect/vitest"
import * as EffectCluster from "@gc/effect-cluster"
import { TestNodes } from "@gc/testkit"
import { Effect, Layer, Schema } from "effect"
import { Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { SqlClient } from "effect/sql/SqlClient"
import { database } from "./support/nodes.ts"

const Page = Entity.make("Page", [Rpc.make("Render", { payload: { id: Schema.Int }, success: Schema.Int })])
const block = (millis: number) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis)

it.live("a runner that stops during a break answers the calls that were waiting", () =>
  Effect.gen(function* () {
    const sql = Layer.succeed(SqlClient, yield* database)
    const { runner, web } = (yield* TestNodes.make(["runner", "web"])).nodes
    const seen: Array<number | string> = []
    const stop = () => {
      seen.push("stop")
      Effect.runFork(runner.stop)
    }
    // The first two calls use up the budget, so the timer fires during a break.
    const render = (id: number) => {
      if (id < 0) return id
      if (id === 0) setTimeout(stop)
      if (id < 2) block(1_800)
      seen.push(id)
      return id
    }
    const pages = Page.toLayer({ Render: ({ payload }) => Effect.sync(() => render(payload.id)) })
    yield* runner.build(pages.pipe(Layer.provide(EffectCluster.layer()), Layer.provide(sql)))
    const context = yield* web.build(Layer.provide(EffectCluster.layerClientOnly(), sql))
    const page = (yield* Effect.provide(Page.client, context))("home")
    yield* page.Render({ id: -1 })

    const ids = [0, 1, 2, 3, 4]
    const answers = Effect.forEach(ids, (id) => page.Render({ id }), { concurrency: "unbounded" })
    assert.deepStrictEqual(yield* Effect.timeout(answers, "30 seconds"), ids)
    assert.deepStrictEqual(seen, [0, 1, "stop", 2, 3, 4])
  })
)
