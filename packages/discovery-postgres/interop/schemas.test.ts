import { assert, describe, it } from "@effect/vitest"
import * as Postgres from "@gc/discovery-postgres"
import { clientOf, type Database, postgres } from "@gc/harness/postgres"
import { forFile } from "@gc/discovery-tests/forFile"
import { contextOf, run, untilFinds } from "@gc/discovery-tests/nodes"
import * as Effect from "effect/Effect"
import { ownSourceAt, sourceAt } from "./source.ts"

const server = await forFile(postgres())

const inSchema = ({ url }: Database, schema: string): string => {
  const changed = new URL(url)
  changed.searchParams.set("schema", schema)
  return changed.href
}

const schemasWithTable = ({ query }: Database) =>
  Effect.map(query("SELECT schemaname::text AS name FROM pg_tables WHERE tablename = 'gc_nodes'"), (rows) =>
    rows.map(({ name }) => String(name)).toSorted()
  )

describe("a URL with ?schema=", () => {
  it.live("keeps environments apart, with the plugin's client and with that of the app", () =>
    Effect.gen(function* () {
      const database = yield* server.newDatabase
      const preview = `Kim's "pr-1.2"`
      yield* database.query("CREATE SCHEMA staging", `CREATE SCHEMA "Kim's ""pr-1.2"""`)
      const other = yield* run(yield* ownSourceAt(inSchema(database, preview)), contextOf("c"))
      yield* untilFinds(other, "")
      const a = yield* run(yield* ownSourceAt(inSchema(database, "staging")), contextOf("a"))
      const b = yield* run(yield* sourceAt(inSchema(database, "staging")), contextOf("b"))
      yield* Effect.all([untilFinds(a, "b"), untilFinds(b, "a"), untilFinds(other, "")])
      assert.deepStrictEqual(yield* schemasWithTable(database), [preview, "staging"])
    })
  )

  it.live("gives way to a table option that names a schema", () =>
    Effect.gen(function* () {
      const database = yield* server.newDatabase
      const a = yield* run(yield* sourceAt(database.url), contextOf("a"))
      yield* run(yield* sourceAt(inSchema(database, "staging"), { table: "public.gc_nodes" }), contextOf("b"))
      yield* untilFinds(a, "b")
    })
  )

  it.live("also applies to the migration", () =>
    Effect.gen(function* () {
      const database = yield* server.newDatabase
      yield* database.query("CREATE SCHEMA staging")
      yield* Effect.provide(Postgres.migration(), clientOf(inSchema(database, "staging")))
      assert.deepStrictEqual(yield* schemasWithTable(database), ["staging"])
    })
  )
})
