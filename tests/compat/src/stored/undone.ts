/**
 * A node with work that must not go on as if nothing had happened: `node undone.ts DATABASE [leave]`, where DATABASE is the URL of a
 * PostgreSQL or the path of a SQLite file. With `leave`, it is killed while it reads a persisted stream, and during two refunds. One of those
 * orders has thrown, and the other was cancelled before its delivery was confirmed. Without `leave`, it prints how they all end.
 */
import * as PgClient from "@effect/sql-pg/PgClient"
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import * as EffectCluster from "@gc/effect-cluster"
import * as Tcp from "@gc/transport-tcp"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Redacted from "effect/Redacted"
import * as Schedule from "effect/Schedule"
import * as Schema from "effect/Schema"
import * as Stream from "effect/Stream"
import type { SqlClient } from "effect/sql/SqlClient"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import * as Rpc from "effect/rpc/Rpc"
import * as Activity from "effect/workflow/Activity"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import * as Workflow from "effect/workflow/Workflow"

const [database = "", leave] = process.argv.slice(2)
const say = (what: string) => Effect.sync(() => void process.stdout.write(`${what}\n`))
const until = <E, R>(condition: Effect.Effect<boolean, E, R>) =>
  Effect.repeat(condition, { until: (isMet) => isMet, schedule: Schedule.spaced("50 millis") })

/** The work that is waiting for the kill. */
const stuck = new Set<string>()
const stick = (name: string) =>
  Effect.andThen(
    Effect.sync(() => stuck.add(name)),
    Effect.never
  )

const Order = Workflow.make("Order", { payload: { id: Schema.String }, idempotencyKey: ({ id }) => id })
const Delivered = DurableDeferred.make("Delivered")
const OrderLive = Order.toLayer(({ id }) =>
  Effect.gen(function* () {
    const refund = leave === undefined ? say(`order ${id} is refunded`) : stick(id)
    yield* Workflow.withCompensation(Activity.make({ name: "Pay", execute: say(`order ${id} is paid`) }), () =>
      Activity.make({ name: "Refund", execute: refund })
    )
    yield* id === "apples" ? Effect.die(new Error("no such country")) : DurableDeferred.await(Delivered)
  })
)

const Ledger = Entity.make("Ledger", [
  Rpc.make("List", { success: Schema.Int, stream: true }),
  Rpc.make("Close")
]).annotateRpcs(ClusterSchema.Persisted, true)
// A stream only starts again if all its items have been acknowledged, so the kill comes while its handler is busy.
const list = Stream.concat(Stream.make(1), Stream.fromEffect(leave === undefined ? Effect.succeed(2) : stick("list")))
const LedgerLive = Ledger.toLayer({ List: () => list, Close: () => Effect.void })

const ClusterLive = Cluster.layer({ cluster: "shop", cookie: `hex:${"5a".repeat(32)}` }).pipe(
  Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
)
const DatabaseLive: Layer.Layer<SqlClient, unknown> = database.includes("://")
  ? PgClient.layer({ url: Redacted.make(database) })
  : SqliteClient.layer({ filename: database })
const Live = Layer.mergeAll(OrderLive, LedgerLive).pipe(
  Layer.provideMerge(ClusterWorkflowEngine.layer),
  Layer.provideMerge(
    EffectCluster.layer({ shardingConfig: { shardsPerGroup: 20, entityMessagePollInterval: "1 second" } })
  ),
  Layer.provide(DatabaseLive),
  Layer.provide(ClusterLive)
)

const begin = Effect.gen(function* () {
  const ledger = (yield* Ledger.client)("main")
  yield* Effect.forkChild(Stream.runDrain(ledger.List()))
  yield* Order.execute({ id: "apples" }, { discard: true })
  const payload = { id: "pears" }
  const id = yield* Order.execute(payload, { discard: true })
  yield* until(Effect.map(Order.poll(id), Option.isSome))
  yield* Order.interrupt(id)
  yield* until(Effect.sync(() => stuck.size === 3))
  const token = yield* DurableDeferred.tokenFromPayload(Delivered, { workflow: Order, payload })
  yield* DurableDeferred.succeed(Delivered, { token, value: undefined })
  process.kill(process.pid, "SIGKILL")
})

const finish = Effect.gen(function* () {
  for (const id of ["apples", "pears"]) {
    const exit = yield* Effect.exit(Order.execute({ id }))
    yield* say(
      `order ${id} ${Exit.isSuccess(exit) ? "has succeeded" : Exit.hasDies(exit) ? "has failed" : "is cancelled"}`
    )
  }
  yield* (yield* Ledger.client)("main").Close()
  yield* say("ledger main is closed")
})

Program.run(
  Effect.provide(leave === undefined ? finish : Effect.asVoid(begin), Live).pipe(Effect.timeout("100 seconds"))
)
