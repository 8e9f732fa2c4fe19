import { assert, describe, it } from "@effect/vitest"
import { delayedPort } from "@gc/harness/delay"
import { clientOf, postgres } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import * as Context from "effect/Context"
import * as Entity from "effect/cluster/Entity"
import * as Sharding from "effect/cluster/Sharding"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import * as EffectCluster from "../src/index.ts"
import { makeNodes, type TestNode } from "../test/support/nodes.ts"
import { Runs } from "../test/support/runs.ts"

const Cart = Entity.make("Cart", [Rpc.make("Where", { success: Schema.String })])

const ids = Array.from({ length: 60 }, (_, index) => `cart-${index}`)

describe("a handover with a slow connection to PostgreSQL", () => {
  it.live("moves 200 shards with slowly stopping entities, and runs none on two nodes at once", () =>
    Effect.gen(function* () {
      const server = yield* postgres()
      const url = server.url.replace(`:${server.port}`, `:${yield* delayedPort(server.port, 20)}`)
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const runs = new Runs()
      const start = Effect.fnUntraced(function* (node: TestNode) {
        const carts = Cart.toLayer(
          Effect.gen(function* () {
            const { entityId } = yield* Entity.CurrentAddress
            yield* runs.record(entityId, node.name)
            yield* Effect.addFinalizer(() => Effect.sleep("4 seconds"))
            return Cart.of({ Where: () => Effect.succeed(node.name) })
          })
        )
        const layer = carts.pipe(
          Layer.provideMerge(EffectCluster.layer({ shardingConfig: { shardLockExpiration: "6 seconds" } }))
        )
        const context = yield* node.build(layer, Layer.fresh(clientOf(url)))
        return yield* Effect.provideService(Cart.client, Sharding.Sharding, Context.get(context, Sharding.Sharding))
      })
      const places = (client: Effect.Success<ReturnType<typeof start>>) =>
        Effect.forEach(ids, (id) => client(id).Where(), { concurrency: "unbounded" })
      const client = yield* start(a)
      assert.deepStrictEqual(new Set(yield* places(client)), new Set(["node@a"]))
      yield* Effect.all([start(b), start(c)], { concurrency: 2 })
      const isOver = Effect.gen(function* () {
        if (runs.overlaps.length > 0) return true
        const seen = yield* Effect.timeoutOption(places(client), "1 second")
        return Option.isSome(seen) && new Set(seen.value).size === 3
      })
      yield* until("the handover is over", () => isOver, { interval: "200 millis", timeout: "100 seconds" })
      assert.deepStrictEqual(runs.overlaps, [])
    })
  )
})
