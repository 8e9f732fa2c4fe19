import { assert, describe, it } from "@effect/vitest"
import { pgbouncer } from "@gc/harness/pgbouncer"
import { freePort } from "@gc/harness/ports"
import { clientOf, postgres } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { SqlClient } from "effect/sql/SqlClient"
import * as EffectCluster from "../src/index.ts"
import { checkedClient } from "../src/internal/checks/databaseClient.ts"
import { sell } from "../test/support/carts.ts"
import { makeNodes } from "../test/support/nodes.ts"

const ids = Array.from({ length: 30 }, (_, index) => `cart-${index}`)

describe.concurrent("with PostgreSQL", () => {
  it.live("entities spread over all nodes, and move when their node leaves", () =>
    Effect.gen(function* () {
      const { url } = yield* postgres()
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const clients = yield* Effect.forEach([a, b, c], (node) => sell(node, {}, Layer.fresh(clientOf(url))))
      const places = Effect.map(
        Effect.forEach(ids, (id) => clients[2]!(id).Where(), { concurrency: "unbounded" }),
        (all) => [...new Set(all)].toSorted()
      )
      const isSpread = Effect.map(places, (all) => all.length === 3)
      yield* until("every node runs a cart", () => isSpread, { interval: "20 millis", timeout: "100 seconds" })
      yield* a.stop
      assert.deepStrictEqual(yield* places, ["node@b", "node@c"])
      assert.deepStrictEqual(c.log, [])
    })
  )

  it.live("a node stops even while the server is frozen", () =>
    Effect.gen(function* () {
      const server = yield* postgres()
      const { a } = yield* makeNodes("a")
      const carts = yield* sell(a, {}, Layer.fresh(clientOf(server.url)))
      assert.strictEqual(yield* carts("one").Where(), "node@a")
      yield* server.freeze
      yield* a.stop
      yield* server.thaw
    })
  )

  it.live(
    "EffectCluster.layer fails if the server is down, behind a pooler in transaction mode, or reached by a single connection",
    () =>
      Effect.gen(function* () {
        const server = yield* postgres()
        const { a } = yield* makeNodes("a")
        const { url } = yield* pgbouncer(server.port)
        const gone = `postgres://owner@127.0.0.1:${yield* Effect.promise(freePort)}/postgres`
        const [unreachable, pooler, connections] = yield* Effect.all(
          [
            Effect.flip(a.build(EffectCluster.layer(), Layer.fresh(clientOf(gone)))),
            Effect.flip(a.build(EffectCluster.layer(), Layer.fresh(clientOf(url)))),
            Effect.flip(a.build(EffectCluster.layer(), Layer.fresh(clientOf(server.url, { maxConnections: 1 }))))
          ],
          { concurrency: 3 }
        )
        assert.match(unreachable.message, /^the database cannot be reached; .*ECONNREFUSED/)
        assert.match(pooler.message, /^PostgreSQL is behind a pooler in transaction mode/)
        assert.match(connections.message, /^the SQL client only opens one connection/)
      })
  )

  it.live("a client with a single connection is accepted if its driver is PGlite, whose locks are rows", () =>
    Effect.gen(function* () {
      const client = Layer.fresh(clientOf((yield* postgres()).url, { maxConnections: 1 }))
      const check = Effect.updateService(checkedClient(true), SqlClient, (sql) =>
        Object.assign(sql, { driver: "pglite" })
      )
      assert.strictEqual((yield* Effect.provide(check, client)).driver, "pglite")
    })
  )

  it.live("a pooler is recognised every time while other clients keep it busy", () =>
    Effect.gen(function* () {
      const { url } = yield* pgbouncer((yield* postgres()).port)
      const busy = Effect.flatMap(SqlClient, (sql) => Effect.forever(sql`SELECT pg_sleep(0.002)`.unprepared))
      for (let client = 0; client < 4; client++) {
        yield* Effect.forkScoped(Effect.provide(busy, Layer.fresh(clientOf(url))))
      }
      for (let attempt = 0; attempt < 20; attempt++) {
        const { reason } = yield* Effect.flip(Effect.provide(checkedClient(true), Layer.fresh(clientOf(url))))
        assert.strictEqual(reason, "pooler")
      }
    })
  )
})
