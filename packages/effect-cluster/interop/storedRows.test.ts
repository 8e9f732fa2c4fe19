import { assert, describe, it } from "@effect/vitest"
import { clientOf, postgres } from "@gc/harness/postgres"
import { until } from "@gc/harness/until"
import { Persisted, WithTransaction } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import { SqlClient } from "effect/sql/SqlClient"
import * as EffectCluster from "../src/index.ts"
import { createDeathTable } from "../src/internal/crashes/deathTable.ts"
import { makeNodes } from "../test/support/nodes.ts"

const Folder = Entity.make("Folder", [
  Rpc.make("Put", {
    payload: { id: Schema.String, text: Schema.String, copies: Schema.Int },
    success: Schema.String,
    primaryKey: ({ id }) => id
  })
]).annotateRpcs(Persisted, true)

const FolderLive = Folder.toLayer({ Put: ({ payload }) => Effect.succeed(payload.text.repeat(payload.copies)) }).pipe(
  Layer.provideMerge(EffectCluster.layer())
)

const failureOf = <A, E>(effect: Effect.Effect<A, E>) => Effect.map(Effect.flip(Effect.sandbox(effect)), String)

describe.concurrent("with PostgreSQL", () => {
  it.live.each([undefined, 100_000])("a message or result above the client's limit of %s blocks no others", (limit) =>
    Effect.gen(function* () {
      const { url } = yield* postgres()
      const { a } = yield* makeNodes("a")
      const services = yield* a.build(FolderLive, Layer.fresh(clientOf(url, { maxMessageSize: limit })))
      const folder = (yield* Effect.provide(Folder.client, services))("one")
      const bytes = limit ?? 16 * 1_024 * 1_024
      const large = folder.Put({ id: "message", text: "é".repeat(bytes / 2), copies: 0 })
      assert.include(yield* failureOf(large), "cannot store the message Put to Folder")
      for (let times = 0; times < 2; times++) {
        const growing = folder.Put({ id: "result", text: "x", copies: bytes })
        assert.include(yield* failureOf(growing), "cannot store the result of Put")
      }
      const text = "x".repeat(bytes - 5_000)
      assert.lengthOf(yield* folder.Put({ id: "fits", text, copies: 1 }), text.length)
    })
  )

  it.live("a caller never gets the stored result of another entity", () =>
    Effect.gen(function* () {
      const { a } = yield* makeNodes("a")
      const services = yield* a.build(FolderLive, Layer.fresh(clientOf((yield* postgres()).url)))
      const folder = yield* Effect.provide(Folder.client, services)
      const put = (entity: string, id: string) => folder(entity).Put({ id, text: entity, copies: 1 })
      for (let times = 0; times < 2; times++) assert.strictEqual(yield* put("a/Put/b", "c"), "a/Put/b")
      assert.include(yield* failureOf(put("a", "b/Put/c")), "another entity")
    })
  )

  it.live("many nodes can create the table of deaths at once", () =>
    Effect.gen(function* () {
      const client = clientOf((yield* postgres()).url)
      const create = SqlClient.use((sql) => Effect.replicateEffect(createDeathTable(sql), 8, { concurrency: 8 }))
      for (let round = 0; round < 5; round++) {
        const drop = SqlClient.use((sql) => sql`DROP TABLE cluster_deaths`)
        yield* Effect.provide(Effect.andThen(create, drop), client)
      }
    })
  )

  it.live("a message whose runner has died is recorded outside its transaction, until it has been handled", () =>
    Effect.gen(function* () {
      const { query, url } = yield* postgres()
      const { a, b, c } = yield* makeNodes("a", "b", "c")
      const Job = Entity.make("Job", [Rpc.make("Run").annotate(Persisted, true).annotate(WithTransaction, true)])
      const finish = Latch.makeUnsafe()
      let starts = 0
      const JobLive = Job.toLayer({ Run: () => Effect.suspend(() => (++starts === 1 ? Effect.never : finish.await)) })
      const app = Layer.provideMerge(JobLive, EffectCluster.layer())
      const job = yield* Effect.provide(Job.client, yield* a.build(app, Layer.fresh(clientOf(url))))
      yield* job("one").Run(undefined, { discard: true })
      yield* until(() => starts === 1)
      yield* a.kill
      yield* query(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'"
      )
      for (const node of [b, c]) yield* node.build(app, Layer.fresh(clientOf(url)))
      const counts = Effect.provide(
        SqlClient.use((sql) => sql`SELECT deaths FROM cluster_deaths WHERE runner IS NOT NULL`.values),
        clientOf(url)
      )
      const hasCount = Effect.map(counts, (rows) => starts > 1 && rows.join() === "1")
      yield* until("the second attempt is recorded", () => hasCount, { interval: "100 millis" })
      yield* finish.open
      yield* until("the count is cleared", () => Effect.map(counts, (rows) => rows.length === 0))
    })
  )
})
