/** `hiddenInterrupts.ts` and `lostAcks.ts` have queries of their own, which the other tests only run on SQLite. */
import { assert, describe, it } from "@effect/vitest"
import { clientOf, postgres } from "@gc/harness/postgres"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import { Sharding } from "effect/cluster/Sharding"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Schedule from "effect/Schedule"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import { snakeToCamel } from "effect/String"
import * as EffectCluster from "../src/index.ts"
import { makeNodes } from "../test/support/nodes.ts"

const Report = Entity.make("Report", [
  Rpc.make("Rows", { success: Schema.Int, stream: true }).annotate(ClusterSchema.Persisted, true),
  Rpc.make("Title", { success: Schema.String })
])

/** The test polls by hand, so that the runner can't read the reader's messages too early. */
const options: EffectCluster.Options = { shardingConfig: { shardsPerGroup: 4, entityMessagePollInterval: "1 hour" } }

const schedule = Schedule.spaced("100 millis")

/** Opens a stream, and cuts its reader off before the only item. */
const setUp = Effect.gen(function* () {
  const server = yield* postgres()
  const database = clientOf(server.url, { transformResultNames: snakeToCamel })
  const awaitRow = (query: string) => Effect.repeat(server.query(query), { schedule, until: (rows) => rows.length > 0 })
  const [started, ready] = [Latch.makeUnsafe(), Latch.makeUnsafe()]
  const ReportLive = Report.toLayer({
    Rows: () => Stream.fromEffect(started.open.pipe(Effect.andThen(ready.await), Effect.as(1))),
    Title: () => Effect.succeed("Sales")
  })
  const { network, web, worker } = yield* makeNodes("web", "worker")
  const onWorker = yield* worker.build(Layer.provideMerge(ReportLive, EffectCluster.layer(options)), database)
  const local = (yield* Effect.provide(Report.client, onWorker))("sales")
  yield* local.Title()
  const onWeb = yield* web.build(EffectCluster.layerClientOnly(options), database)
  const remote = (yield* Effect.provide(Report.client, onWeb))("sales")

  const reader = yield* Effect.forkScoped(Stream.runDrain(remote.Rows()))
  yield* started.await
  yield* network.partition([["web"]])
  const title = Effect.andThen(
    Effect.forkScoped(Effect.repeat(Context.get(onWorker, Sharding).pollStorage, schedule)),
    Effect.timeout(local.Title(), "20 seconds")
  )
  return { awaitRow, reader, ready, title }
})

describe("a persisted stream in PostgreSQL", () => {
  it.live("frees its entity if its reader gives up during a partition", () =>
    Effect.gen(function* () {
      const { awaitRow, reader, ready, title } = yield* setUp
      reader.interruptUnsafe()
      yield* awaitRow("SELECT id FROM cluster_messages WHERE id <> request_id")
      yield* ready.open
      yield* awaitRow("SELECT id FROM cluster_replies WHERE NOT acked")
      assert.strictEqual(yield* title, "Sales")
    })
  )

  it.live("goes on if another node has claimed the acknowledgement of its item", () =>
    Effect.gen(function* () {
      const { awaitRow, ready, title } = yield* setUp
      yield* ready.open
      yield* awaitRow("UPDATE cluster_messages SET last_read = now() WHERE reply_id IS NOT NULL RETURNING id")
      assert.strictEqual(yield* title, "Sales")
    })
  )
})
