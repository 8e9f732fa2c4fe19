import { assert, describe, it } from "@effect/vitest"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as EffectCluster from "../src/index.ts"
import { clientIn, sell } from "./support/carts.ts"
import { makeNodes } from "./support/nodes.ts"

const ids = Array.from({ length: 30 }, (_, index) => `cart-${index}`)

describe("entities", () => {
  it.live("spread over all nodes, answer calls from each, and move when their node leaves", () =>
    Effect.gen(function* () {
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const clients = yield* Effect.forEach([a, b, c], (node) => sell(node))
      const places = (client: (typeof clients)[number]) =>
        Effect.forEach(ids, (id) => client(id).Where(), { concurrency: "unbounded" })
      const isSpread = Effect.map(places(clients[0]!), (all) => new Set(all).size === 3)
      yield* until("every node runs a cart", () => isSpread, { interval: "20 millis", timeout: "100 seconds" })
      const [one, other] = yield* Effect.forEach(clients, places)
      assert.deepStrictEqual(one, other)
      yield* b.stop
      assert.deepStrictEqual([...new Set(yield* places(clients[2]!))].toSorted(), ["node@a", "node@c"])
    })
  )

  it.live("answer calls from a node that uses layerClientOnly and runs no entities itself", () =>
    Effect.gen(function* () {
      const { a, b } = yield* makeNodes("a", "b")
      const carts = yield* clientIn(yield* b.build(EffectCluster.layerClientOnly()))
      yield* sell(a)
      for (const id of ids) assert.strictEqual(yield* carts(id).Where(), "node@a")
    })
  )
})
