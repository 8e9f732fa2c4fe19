import { assert, describe, it } from "@effect/vitest"
import { node } from "@gc/harness/Child"
import { firstCodeIn, root } from "@gc/harness/markdown"
import { type Database, postgres } from "@gc/harness/postgres"
import { start, type Started } from "@gc/harness/start"
import { until } from "@gc/harness/until"
import * as Effect from "effect/Effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { startProject } from "../test/support/project.ts"
import { extensions, found, kill, recipe } from "@gc/examples/test/support/recipes.ts"
import { edited } from "../test/support/workflowsGuide.ts"
import { blockedProcess, holdLocks } from "@gc/examples/interop/support/databaseFaults.ts"

const page = readFileSync(join(root, "docs/recipes/locks.md"), "utf8")

/** Waits until the process has just got the lock again. */
const getsLock = (writer: Started) =>
  Effect.suspend(() => {
    const from = writer.child.stdout.length
    return writer.until("it got the lock", () => found(writer, /writing invoice (\d+)/g, from)[0])
  })

const apis = ["plain Node", "Effect"]

const faster = (code: string) =>
  code.replace("0 2 L * *", "* * * * * *").replace("5_000", "200").replace("5 seconds", "200 millis")

/** Creates a database with three customers. `startLeader` runs the page's billing on it, with a run every second. */
const prepareBilling = Effect.gen(function* () {
  const database = yield* postgres()
  const { query, url } = database
  // A reader who follows the page has all of its tables in one database.
  for (const [create] of page.matchAll(/CREATE TABLE [^`;]*/g)) yield* query(create)
  yield* query(/^INSERT INTO billing_runs .*/m.exec(page)?.[0] ?? assert.fail("the page has no starting time"))
  yield* query("INSERT INTO customers SELECT generate_series(1, 3)")
  const block = firstCodeIn(page, "js", "billing_runs")
  // A node without a configuration is alone, like each side of a partition.
  const program = `import { join } from "@gc/node"
    const cluster = await join(undefined, { environment: false })
    setInterval(() => {}, 1_000)
    ${faster(block).replace("const db =", "console.log(`start ${due.getTime()}`); const db =")}`
  const layer = firstCodeIn(page, "ts", "BillingLive")
  const effectProgram = `import * as PgClient from "@effect/sql-pg/PgClient"
    import { Cluster, Program } from "@gc/core"
    import * as Static from "@gc/discovery-static"
    import * as Tcp from "@gc/transport-tcp"
    import { Config, Redacted } from "effect"
    ${faster(layer).replace("const claim =", "console.log(`start ${due.getTime()}`); const claim =")}
    const ClusterLive = Cluster.layer({ cluster: "alone", cookie: Redacted.make("hex:${"5a".repeat(32)}") }).pipe(
      Layer.provide([Static.layer([]), Tcp.layer({ host: "127.0.0.1", port: 0 })])
    )
    const DatabaseLive = PgClient.layerConfig({ url: Config.Redacted("DATABASE_URL") })
    Program.run(Layer.launch(Layer.provide(BillingLive, [ClusterLive, DatabaseLive])))`
  const options = { cwd: join(root, "tests/manual"), env: { DATABASE_URL: url } }
  const startLeader = (api: string) =>
    start(node("--input-type=module-typescript", "--eval", api === "Effect" ? effectProgram : program), options)
  return { database, startLeader }
})

/** Waits for two more runs, and checks that every run since the first has billed each customer once. */
const assertAllBilled = Effect.fnUntraced(function* ({ query }: Database, { child }: Started) {
  const runs = query("SELECT due, count(*)::integer AS bills FROM bills GROUP BY due ORDER BY due")
  const before = (yield* runs).length
  yield* until("two more runs have committed", () => Effect.map(runs, ({ length }) => length >= before + 2), {
    interval: "100 millis",
    details: () => child.stderr
  })
  const all = (yield* runs).map(({ bills, due }) => ({ bills, due: Number(due) }))
  const first = all[0]?.due ?? 0
  assert.deepStrictEqual(
    all,
    all.map((_, index) => ({ bills: 3, due: first + index * 1_000 }))
  )
})

describe.each(apis)("the billing with %s", { concurrent: true }, (api) => {
  const startBilling = Effect.gen(function* () {
    const { database, startLeader } = yield* prepareBilling
    const leader = yield* startLeader(api)
    yield* leader.said("start ")
    yield* assertAllBilled(database, leader)
    return { database, leader, startLeader }
  })

  it.live("logs and repeats a run whose connection breaks, and one during which the database crashes", () =>
    Effect.gen(function* () {
      const { database, leader } = yield* startBilling
      yield* Effect.gen(function* () {
        yield* holdLocks(database, "LOCK bills")
        yield* database.query(`SELECT pg_terminate_backend(${yield* blockedProcess(database)})`)
      }).pipe(Effect.scoped)
      yield* assertAllBilled(database, leader)
      assert.include(leader.child.stdout + leader.child.stderr, "billing failed")

      yield* holdLocks(database, "LOCK bills")
      yield* blockedProcess(database)
      yield* Effect.andThen(database.kill, database.start)
      yield* assertAllBilled(database, leader)
    })
  )

  it.live("stops retrying at SIGTERM, and leaves the run to the next leader", () =>
    Effect.gen(function* () {
      const { database, leader, startLeader } = yield* startBilling
      yield* database.query("ALTER TABLE bills ADD CONSTRAINT closed CHECK (false) NOT VALID")
      yield* until("a run has failed", () => database.log().includes("violates check constraint"))
      leader.child.signal("SIGTERM")
      const { stderr, stdout } = yield* leader.ended
      assert.notInclude(stdout + stderr, "stopTimeout")
      yield* database.query("ALTER TABLE bills DROP CONSTRAINT closed")
      const next = yield* startLeader(api)
      yield* next.said("start ")
      yield* assertAllBilled(database, next)
    })
  )
})

describe("a lock in PostgreSQL", { concurrent: true }, () => {
  it.live.each(extensions)("keeps numbers unique when one holder is killed and one stalls: lock.%s", (extension) =>
    Effect.gen(function* () {
      const { query, url } = yield* postgres()
      yield* query(/`(CREATE TABLE invoices .*?)`/.exec(page)?.[1] ?? "")
      const writer = start(node(recipe(`lock.${extension}`)), { env: { DATABASE_URL: url } })
      const [killed, stalled, last] = yield* Effect.all([writer, writer, writer])
      for (const each of [stalled, last, killed]) yield* getsLock(each)
      yield* kill(killed)

      // A busy machine can send the signal late, between two transactions.
      yield* until("it stalls in a transaction", () =>
        Effect.gen(function* () {
          stalled.child.signal("SIGCONT")
          yield* getsLock(stalled)
          stalled.child.signal("SIGSTOP")
          return (yield* query("SELECT pid FROM pg_locks WHERE locktype = 'advisory'")).length === 2
        })
      )
      yield* getsLock(last)
      const number = Number(yield* getsLock(last))
      stalled.child.signal("SIGCONT")
      assert.strictEqual((yield* stalled.ended).code, 1)

      const numbers = Effect.map(query("SELECT number FROM invoices ORDER BY 1"), (rows) =>
        rows.map((row) => row["number"])
      )
      yield* until("the last process continues", () => Effect.map(numbers, (all) => all.includes(number + 1)))
      const all = yield* numbers
      assert.deepStrictEqual(
        all,
        all.map((_, index) => index + 1)
      )
    })
  )

  it.live("fails the next query instead of crashing the process, if a step outlasts the timeout in plain Node", () =>
    Effect.gen(function* () {
      const { query, url } = yield* postgres()
      yield* query(/`(CREATE TABLE invoices .*?)`/.exec(page)?.[1] ?? "")
      const program = edited(readFileSync(recipe("lock.mjs"), "utf8"), [
        ["'5s'", "'1s'"],
        ["await setTimeout(200)", 'await new Promise((resolve) => db.once("end", resolve))'],
        ["while (true) {", "try {"],
        ['"COMMIT")\n}', '"COMMIT")\n} catch { console.log("caught") }']
      ])
      const writer = yield* startProject({ "main.ts": program }, { DATABASE_URL: url })
      const { code, stdout } = yield* writer.ended
      assert.deepStrictEqual([code, stdout.includes("caught")], [0, true])
    })
  )

  it.live("counts each scheduled run once, although a leader in each API starts it", () =>
    Effect.gen(function* () {
      const {
        database: { query },
        startLeader
      } = yield* prepareBilling
      const [one, other] = yield* Effect.all([startLeader("plain Node"), startLeader("Effect")])
      yield* Effect.all([one.said("start "), other.said("start ")])
      const startedBoth = () =>
        one.child.lines.filter((line) => line.startsWith("start") && other.child.lines.includes(line))
      yield* until("both have started the same runs", () => Effect.succeed(startedBoth().length >= 3))
      yield* Effect.all([kill(one), kill(other)])
      const counts = yield* query("SELECT DISTINCT count(*)::integer AS bills FROM bills GROUP BY due")
      assert.deepStrictEqual<unknown>(counts, [{ bills: 3 }])
    })
  )

  it.live("lets exactly one of ten concurrent claims for a scheduled run succeed", () =>
    Effect.gen(function* () {
      const { query } = yield* postgres()
      const [create = "", claim = ""] = firstCodeIn(page, "sql", "CREATE TABLE runs").split("\n")
      yield* query(create)
      const claims = Array.from({ length: 10 }, () => query(claim))
      assert.lengthOf((yield* Effect.all(claims, { concurrency: "unbounded" })).flat(), 1)
    })
  )
})
