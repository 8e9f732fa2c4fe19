/** Caches the results of real database drivers. */
import { assert, layer } from "@effect/vitest"
import { postgres, type Server } from "@gc/harness/postgres"
import { join } from "@gc/node"
import { Context, Effect, Layer } from "effect"
import postgres3 from "postgres-3"
import postgres4 from "postgres"

const Postgres = Context.Service<Server>("test/Postgres")

const transport = { tcp: { host: "127.0.0.1", port: 0 } }

layer(Layer.effect(Postgres, postgres()), { excludeTestServices: true, timeout: "2 minutes" })("a cache", (it) => {
  for (const [version, connect] of Object.entries({ 3: postgres3, 4: postgres4 })) {
    it.effect(`gives each reader its own rows of postgres.js ${version}, with their count and columns`, () =>
      Effect.gen(function* () {
        const { url } = yield* (yield* Postgres).newDatabase
        const sql = connect(url)
        yield* Effect.addFinalizer(() => Effect.promise(() => sql.end()))
        const cluster = yield* Effect.acquireRelease(
          Effect.promise(() =>
            join(
              { cluster: "shop", cookie: `hex:${"00".repeat(32)}`, transport, discovery: { static: { nodes: [] } } },
              { signals: false }
            )
          ),
          (joined) => Effect.promise(() => joined.leave())
        )
        yield* Effect.promise(async () => {
          let lookups = 0
          const lookup = () => (
            lookups++,
            sql`SELECT 100 AS price, '{"tags": ["tea"]}'::jsonb AS about UNION SELECT 200, '{}' ORDER BY 1`
          )
          const products = await cluster.cache("products", { lookup })
          for (let reader = 0; reader < 3; reader++) {
            const rows = await products.get("all")
            assert.deepStrictEqual(
              [rows.count, rows.command, rows.columns.map(({ name }) => name)],
              [2, "SELECT", ["price", "about"]]
            )
            assert.strictEqual(
              JSON.stringify(rows),
              '[{"price":100,"about":{"tags":["tea"]}},{"price":200,"about":{}}]'
            )
            rows[0].price *= 0.9
            rows[0].about.tags.push("offer")
            rows.reverse()
          }
          assert.strictEqual(lookups, 1)
        })
      })
    )
  }
})
