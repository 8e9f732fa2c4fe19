import { assert, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { testCluster } from "@gc/node/testing"
import { Effect } from "effect"
import pg from "pg"

it.live("each reader of a cache gets its own copy of the whole result of pg", () =>
  Effect.flatMap(postgres(), ({ url }) =>
    Effect.promise(async () => {
      const pool = new pg.Pool({ connectionString: url })
      const result = await pool.query("SELECT 100 AS price, ARRAY['green'] AS tags").finally(() => pool.end())
      await using net = await testCluster(["a"])
      let lookups = 0
      const products = await net.nodes.a.cache("products", { lookup: async () => (lookups++, result) })
      for (let reader = 0; reader < 3; reader++) {
        const copy = await net.run(products.get("tea"))
        assert.instanceOf(copy, pg.Result)
        assert.deepStrictEqual([copy.rowCount, copy.fields[0].name], [1, "price"])
        assert.deepStrictEqual(copy.rows, [{ price: 100, tags: ["green"] }])
        copy.rows[0].price -= 10
        copy.rows[0].tags.push("reduced")
        copy.rows.pop()
      }
      assert.strictEqual(lookups, 1)
    })
  )
)
