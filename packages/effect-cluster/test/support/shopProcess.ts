/**
 * A process with one node: `node shopProcess.ts NAME PORT FOLDER PORTS…`. It writes each thing that it does to the file `journal` in the
 * folder, as a line that begins with its name. The environment variable `WORK` chooses its calls.
 */
import * as SqliteClient from "@effect/sql-sqlite-node/SqliteClient"
import * as Cluster from "@gc/core/Cluster"
import * as Program from "@gc/core/Program"
import * as Static from "@gc/discovery-static"
import { clientOf } from "@gc/harness/postgres"
import * as Tcp from "@gc/transport-tcp"
import * as Cause from "effect/Cause"
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as ClusterWorkflowEngine from "effect/cluster/ClusterWorkflowEngine"
import * as Entity from "effect/cluster/Entity"
import * as Singleton from "effect/cluster/Singleton"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import * as Rpc from "effect/rpc/Rpc"
import * as Schedule from "effect/Schedule"
import * as Schema from "effect/Schema"
import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as Workflow from "effect/workflow/Workflow"
import { appendFileSync, readFileSync } from "node:fs"
import { join } from "node:path"
import * as EffectCluster from "../../src/index.ts"
import { Checkout, layerCheckout } from "./checkout.ts"

const [name = "", port = "", folder = "", ...ports] = process.argv.slice(2)

const work = process.env["WORK"]

const journal = join(folder, "journal")
const note = (what: string) => Effect.sync(() => appendFileSync(journal, `${name} ${what}\n`))
const countReady = (): number => readFileSync(journal, "utf8").split(" is ready\n").length - 1

/** A workflow that pays, sleeps and ships. Each activity runs exactly once, on any node. */
const Order = Workflow.make("Order", {
  payload: { id: Schema.String },
  success: Schema.String,
  idempotencyKey: ({ id }) => id
})
const OrderLive = Order.toLayer(({ id }) =>
  Effect.gen(function* () {
    yield* Activity.make({ name: "Pay", execute: note(`paid ${id}`) })
    // Not an activity, so a node that continues the workflow repeats it.
    yield* note(`packs ${id}`)
    yield* DurableClock.sleep({ name: "Pack", duration: "3 seconds", inMemoryThreshold: 0 })
    yield* Activity.make({ name: "Ship", execute: note(`shipped ${id}`) })
    return `${id} is on its way`
  })
)

/** An entity whose message is persisted, so that another node handles it if the first one dies. */
const Ledger = Entity.make("Ledger", [
  Rpc.make("Book", { payload: { amount: Schema.Int }, success: Schema.Int, primaryKey: ({ amount }) => `${amount}` })
]).annotateRpcs(ClusterSchema.Persisted, true)
const LedgerLive = Ledger.toLayer(
  Effect.succeed(
    Ledger.of({
      Book: ({ payload }) =>
        Effect.gen(function* () {
          yield* note(`books ${payload.amount}`)
          yield* Effect.sleep("2 seconds")
          yield* note(`booked ${payload.amount}`)
          return payload.amount
        })
    })
  )
)

/** An entity that handles one call at a time, so that a queue forms. */
const Till = Entity.make("Till", [
  Rpc.make("Serve"),
  Rpc.make("Post", { payload: { sender: Schema.String } }).annotate(ClusterSchema.Persisted, true)
])
const TillLive = Till.toLayer({
  Serve: () => Effect.andThen(note("serves"), Effect.sleep("200 millis")),
  Post: ({ payload: { sender } }) =>
    Effect.andThen(note(`posts for ${sender}`), Effect.delay(note(`posted for ${sender}`), "1 second"))
})

/** An entity whose ID says what its setup does. All but `slow` only start once the journal says "repairs". */
const Account = Entity.make("Account", [Rpc.make("Credit")]).annotateRpcs(ClusterSchema.Persisted, true)
const isRepaired = (): boolean => readFileSync(journal, "utf8").includes(" repairs\n")
const AccountLive = Account.toLayer(
  Effect.gen(function* () {
    const { entityId } = yield* Entity.CurrentAddress
    yield* note(`loads ${entityId}`)
    if (entityId === "slow") yield* Effect.sleep("2 seconds")
    if (entityId === "failing" && !isRepaired()) throw new Error("the row is invalid")
    while (entityId === "hanging" && !isRepaired()) yield* Effect.sleep("100 millis")
    if (entityId === "calling") yield* Effect.orDie((yield* Account.client)("bank").Credit())
    return Account.of({
      Credit: () => (entityId === "throwing" && !isRepaired() ? Effect.die("a bug") : note(`credited ${entityId}`))
    })
  })
)

/** An entity that saves its state in a slow finalizer. */
const Basket = Entity.make("Basket", [Rpc.make("Add", { success: Schema.Int })])
const BasketLive = Basket.toLayer(
  Effect.gen(function* () {
    let items = Number([...readFileSync(journal, "utf8").matchAll(/ saved (\d+)/g)].at(-1)?.[1] ?? 0)
    yield* Effect.addFinalizer(() => Effect.andThen(note("saves"), Effect.delay(note(`saved ${items}`), "2 seconds")))
    return Basket.of({ Add: () => Effect.sync(() => ++items) })
  }),
  { maxIdleTime: "1 second" }
)

/** An entity that never catches up with its messages. */
const Mailer = Entity.make("Mailer", [Rpc.make("Send")]).annotateRpcs(ClusterSchema.Persisted, true)
const MailerLive = Mailer.toLayer({ Send: () => Effect.andThen(note("sends"), Effect.sleep("1 second")) })

const Doorman = Singleton.make("Doorman", Effect.andThen(note("opens"), Effect.never))

const ClusterLive = Cluster.layer({
  cluster: "shop",
  node: `${name}@127.0.0.1`,
  cookie: `hex:${"5a".repeat(32)}`
}).pipe(
  Layer.provide([
    Static.layer(ports.map((each) => `tls://127.0.0.1:${each}`)),
    Tcp.layer({ host: "127.0.0.1", port: Number(port) })
  ])
)

const url = process.env["DATABASE_URL"]
const DatabaseLive: Layer.Layer<SqlClient, SqlError> =
  url === undefined ? SqliteClient.layer({ filename: join(folder, "shop.sqlite") }) : clientOf(url)

const settings: Record<string, EffectCluster.Options["shardingConfig"]> = {
  // Locks in rows outlive an outage, so no move of the shards releases the claims of their messages.
  outage: { shardLockDisableAdvisory: true, entityMessagePollInterval: "1 second" },
  // These intervals only shorten the waits for timers, and for the locks after the outage.
  orders: { shardsPerGroup: 30, entityMessagePollInterval: "1 second", shardLockRefreshInterval: "3 seconds" },
  // With one shard, all entities share a node.
  setups: { shardsPerGroup: 1 },
  backlog: { shardsPerGroup: 1, entityMailboxCapacity: 8, unprocessedMessageBatchSize: 8 }
}

const Live = Layer.mergeAll(OrderLive, LedgerLive, TillLive, AccountLive, BasketLive, MailerLive, Doorman).pipe(
  Layer.merge(layerCheckout(note)),
  Layer.provideMerge(ClusterWorkflowEngine.layer),
  Layer.provideMerge(EffectCluster.layer({ shardingConfig: settings[work ?? ""] })),
  Layer.provide(DatabaseLive),
  Layer.provideMerge(ClusterLive)
)

/** Places orders until the journal says "has enough", and then notes the stored result of each. */
const placeOrders = Effect.gen(function* () {
  const insist = <A, R>(effect: Effect.Effect<A, never, R>) =>
    Effect.retry(Effect.sandbox(effect), Schedule.spaced(200))
  const executions: Array<string> = []
  while (!readFileSync(journal, "utf8").includes(" has enough\n")) {
    executions.push(yield* insist(Checkout.execute({ id: executions.length }, { discard: true })))
    yield* Effect.andThen(note("has ordered"), Effect.sleep("300 millis"))
  }
  for (const [id, execution] of executions.entries()) {
    const poll = Effect.map(insist(Checkout.poll(execution)), Option.getOrUndefined)
    let result = yield* poll
    while (result?._tag !== "Complete") result = yield* Effect.delay(poll, "100 millis")
    yield* note(`${result.exit._tag === "Success" ? "succeeded" : String(Cause.squash(result.exit.cause))} ${id}`)
  }
  yield* note("has all results")
})

const program = Effect.gen(function* () {
  const cluster = yield* Cluster.Cluster
  yield* cluster.awaitMembers(ports.length)
  // Wait until every node is a runner, because shards keep moving while runners are being added.
  const areRunners = Effect.map(cluster.members, (all) =>
    all.every(({ metadata }) => "effect-cluster.runner" in metadata)
  )
  while (!(yield* areRunners)) yield* Effect.sleep("10 millis")
  yield* note("is ready")
  // Start the work only when all nodes are ready. The tests kill the working node, and a node that
  // had never seen it as a member would keep waiting for it.
  while (countReady() < ports.length) yield* Effect.sleep("10 millis")
  const book = Effect.flatMap((yield* Ledger.client)("main").Book({ amount: 7 }), (amount) =>
    note(`received: ${amount}`)
  )
  const order = Effect.flatMap(Order.execute({ id: "apples" }), (answer) => note(`received: ${answer}`))
  const till = (yield* Till.client)("main")
  if (work === undefined) yield* Effect.all([order, book], { concurrency: 2 })
  if (work === "queue")
    yield* Effect.replicateEffect(Effect.andThen(till.Serve(), note("was served")), 8, { concurrency: 8 })
  if (work === "retry")
    yield* Effect.timeoutOrElse(book, { duration: "1 second", orElse: () => Effect.andThen(note("gives up"), book) })
  if (work === "outage") yield* Effect.retry(book, Schedule.spaced("100 millis"))
  if (work === "orders" && name === "a") yield* placeOrders
  if (work === "post") yield* till.Post({ sender: name })
  const account = yield* Account.client
  const awaitLine = Effect.fnUntraced(function* (what: string) {
    while (!readFileSync(journal, "utf8").includes(` ${what}\n`)) yield* Effect.sleep("10 millis")
  })
  if (work === "setups") {
    for (const id of ["failing", "hanging", "throwing", "slow", "calling"]) {
      yield* account(id).Credit(undefined, { discard: true })
    }
    yield* note("has posted")
  }
  if (work === "backlog") {
    yield* Effect.replicateEffect((yield* Mailer.client)("main").Send(undefined, { discard: true }), 100)
    yield* note("has posted")
  }
  if (work === "setups" || work === "backlog") {
    yield* awaitLine("asks for a credit")
    yield* Effect.andThen(account("healthy").Credit(), note("got a credit"))
  }
  if (work === "idle" && name === "a") {
    const basket = (yield* Basket.client)("main")
    yield* Effect.replicateEffect(basket.Add(), 5)
    yield* awaitLine("saves")
    yield* note(`has ${yield* basket.Add()} items`)
  }
  return yield* Effect.never
})

Program.run(Effect.provide(program, Live))
