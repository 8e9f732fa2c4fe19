import { assert, it } from "@effect/vitest"
import { clientOf, postgres } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import * as Cluster from "@gc/core/Cluster"
import * as Static from "@gc/discovery-static"
import * as Tcp from "@gc/transport-tcp"
import { Context, Effect, Exit, Fiber, Layer } from "effect"
import { KeyValueStore } from "effect/persistence"
import { SqlClient } from "effect/sql"
import { ReportLive } from "../src/chat-server/jobs.ts"

const NodeLive = Cluster.layer({ cluster: "chat", cookie: `hex:${"5a".repeat(32)}` }).pipe(
  Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)

it.live("the schedule with a store starts while another node is creating the store's table", () =>
  Effect.gen(function* () {
    const { query, url } = yield* postgres()
    const database = yield* Layer.build(clientOf(url))
    const outside = yield* Effect.context<never>()
    // The transaction stretches the moment in which the other node creates the table, until this node is waiting for it.
    const starting = yield* Effect.gen(function* () {
      yield* Layer.build(Layer.provide(KeyValueStore.layerSql(), Layer.succeedContext(database)))
      const node = Effect.scoped(Layer.build(Layer.provide(ReportLive, [NodeLive, clientOf(url)])))
      const fiber = Effect.runForkWith(outside)(node)
      yield* until("the node waits for the table", () =>
        Effect.map(query("SELECT 1 FROM pg_locks WHERE NOT granted"), ({ length }) => length > 0)
      )
      return fiber
    }).pipe(Context.get(database, SqlClient.SqlClient).withTransaction)
    assert.isTrue(Exit.isSuccess(yield* Fiber.await(starting)))
  })
)
