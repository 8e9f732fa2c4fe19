import { assert, describe, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { folder } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { copyFileSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { dataOf, program, redis } from "./stored.ts"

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

/** Databases with the tables of Effect Cluster. */
const databases = {
  PostgreSQL: (data: URL) => Effect.map(restored(new URL("shop.postgres.sql", data)), ({ url }) => url),
  SQLite: Effect.fnUntraced(function* (data: URL) {
    const file = join(yield* folder, "shop.sqlite")
    copyFileSync(new URL("shop.sqlite", data), file)
    return file
  })
}

const commits = readdirSync(dataOf("."), { withFileTypes: true }).flatMap((each) =>
  each.isDirectory() ? each.name : []
)

describe.each(commits)("data that nodes of %s stored", (commit) => {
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

  it.live.each(Object.entries(databases))(
    "lets entities and workflows in %s continue without repeating finished work",
    ([, database]) =>
      Effect.gen(function* () {
        const shop = yield* program("shop", ["new", yield* database(dataOf(commit))])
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
