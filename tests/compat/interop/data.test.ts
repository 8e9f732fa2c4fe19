import { assert, describe, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { copyFileSync, existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { startProgram } from "../test/support/programs.ts"
import { dataOf, redis } from "./stored.ts"

/** Starts a program of `src/stored`, which continues from the data. */
const program = (name: string, args: ReadonlyArray<string>) => startProgram("this commit", `stored/${name}.ts`, ...args)

/** A new PostgreSQL server with the data of a file. */
const restored = Effect.fnUntraced(function* (file: URL) {
  const server = yield* postgres()
  const statements = readFileSync(file, "utf8").split(/;\n+/)
  yield* server.query(...statements.filter((statement) => statement !== ""))
  return server
})

/** Servers that list `old@127.0.0.1`, which is down, and how its lease is set to a number of seconds. */
const lists = {
  PostgreSQL: Effect.fnUntraced(function* (data: URL) {
    const { query, url } = yield* restored(new URL("listed.postgres.sql", data))
    const lease = (seconds: number) =>
      query(`UPDATE gc_nodes SET expires_at = now() + interval '${seconds} seconds' WHERE name LIKE 'old@%'`)
    return { url, lease }
  }),
  Redis: Effect.fnUntraced(function* (data: URL) {
    const { command, url } = yield* redis
    const lines = readFileSync(new URL("listed.redis.tsv", data), "utf8").trim().split("\n")
    const [, key = "", value = ""] = lines.find((line) => line.includes('"old@'))?.split("\t") ?? []
    yield* command("SET", key, value)
    return { url, lease: (seconds: number) => command("EXPIRE", key, `${seconds}`) }
  })
}

/** Databases with what a program has stored. */
const databases = {
  PostgreSQL: (data: URL, name: string) =>
    Effect.map(restored(new URL(`${name}.postgres.sql`, data)), ({ url }) => url),
  SQLite: Effect.fnUntraced(function* (data: URL, name: string) {
    const file = join(yield* folder, `${name}.sqlite`)
    copyFileSync(new URL(`${name}.sqlite`, data), file)
    return file
  })
}

/** The releases that have left data of a program. */
const commitsWith = (name: string): ReadonlyArray<string> => {
  const commits = readdirSync(dataOf(".")).filter((commit) =>
    existsSync(new URL(`${name}.postgres.sql`, dataOf(commit)))
  )
  assert.isNotEmpty(commits)
  return commits
}

describe.each(commitsWith("listed"))("a list of nodes that %s stored", (commit) => {
  it.live.each(Object.entries(lists))(
    "lets new nodes find an old node that is listed in %s, until its lease ends",
    ([, list]) =>
      Effect.gen(function* () {
        const { lease, url } = yield* list(dataOf(commit))
        yield* lease(3_600)
        const nodes = yield* program("listed", [url])
        yield* nodes.said("2 new nodes have met\nthe old node is known\n")
        yield* lease(1)
        const { code, stdout } = yield* nodes.ended
        assert.deepStrictEqual([code, stdout.split("\n").at(-2)], [0, "the old node has expired"])
      })
  )
})

describe.each(commitsWith("shop"))("the tables of Effect Cluster that %s stored", (commit) => {
  it.live.each(Object.entries(databases))(
    "lets entities and workflows in %s continue without repeating finished work",
    ([, database]) =>
      Effect.gen(function* () {
        const shop = yield* program("shop", ["new", yield* database(dataOf(commit), "shop")])
        const { code, stderr, stdout } = yield* shop.ended
        const said = stdout.split("\n").filter((line) => /^(book|begin|order)/.test(line))
        assert.deepStrictEqual(
          { code, said: said.toSorted() },
          {
            code: 0,
            // Booking 1 was answered and the order was paid: neither is done again.
            said: [
              "booking 1 gives 10",
              "booking 2 gives 20",
              "books 2",
              "order apples is shipped",
              "order apples was paid with 7"
            ]
          },
          stderr
        )
      })
  )
})

describe.each(commitsWith("crashed"))("the count of deaths that %s stored", (commit) => {
  /** A count expires after a day. */
  const renew = () => `UPDATE cluster_deaths SET died_at = ${Date.now()}`
  const renewed = {
    PostgreSQL: Effect.fnUntraced(function* () {
      const { query, url } = yield* restored(new URL("crashed.postgres.sql", dataOf(commit)))
      yield* query(renew())
      return url
    }),
    SQLite: Effect.fnUntraced(function* () {
      const file = yield* databases.SQLite(dataOf(commit), "crashed")
      const database = new DatabaseSync(file)
      database.exec(renew())
      database.close()
      return file
    })
  }

  it.live.each(Object.entries(renewed))("pauses the message that has ended two processes in %s", ([, database]) =>
    Effect.gen(function* () {
      const node = yield* program("crashed", [yield* database()])
      yield* node.said("because 2 processes in a row went down while running it")
    })
  )
})

describe.each(commitsWith("undone"))("the work that was cut short when %s was killed", (commit) => {
  it.live.each(Object.entries(databases))(
    "ends two half-refunded orders, and the stream of the killed reader, in %s",
    ([, database]) =>
      Effect.gen(function* () {
        const node = yield* program("undone", [yield* database(dataOf(commit), "undone")])
        const { code, stderr, stdout } = yield* node.ended
        const said = stdout.split("\n").filter((line) => /^(order|ledger)/.test(line))
        assert.deepStrictEqual(
          { code, said: said.toSorted() },
          {
            code: 0,
            said: [
              // Without `gc-reader`, the stream would block the ledger.
              "ledger main is closed",
              // Without `gc-cleanup`, this order would be held.
              "order apples has failed",
              "order apples is refunded",
              // Without `gc/Unanswered`, this order would succeed.
              "order pears is cancelled",
              "order pears is refunded"
            ]
          },
          stderr
        )
      })
  )

  it.live("keeps an app with another ?schema= out of its tables", () =>
    Effect.gen(function* () {
      const url = new URL(yield* databases.PostgreSQL(dataOf(commit), "undone"))
      url.searchParams.set("schema", "billing")
      const { code, stderr, stdout } = yield* (yield* program("undone", [url.href])).ended
      assert.strictEqual(code, 1)
      assert.include(stdout + stderr, 'this node has the schema "billing", and that app "public"')
    })
  )
})

describe.each(commitsWith("schedule"))("the last run of a schedule that %s stored", (commit) => {
  it.live.each(Object.entries(databases))(
    "lets the schedule do each later run once, and store the last under the same key in %s",
    ([, database]) =>
      Effect.gen(function* () {
        const node = yield* program("schedule", [yield* database(dataOf(commit), "schedule"), "2027-01-05T12:00:00Z"])
        const { stderr, stdout } = yield* node.ended
        assert.include(stdout, "ran 2027-01-03 2027-01-04 2027-01-05\nstored 2027-01-05T03:00:00.000Z\n", stderr)
      })
  )
})
