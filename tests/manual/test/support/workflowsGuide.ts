import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { assert } from "vitest"
import { importInProject } from "./project.ts"
import { firstCodeIn, read } from "@gc/harness/markdown"

const reference = "docs/reference/entities.md"

/** The first block of a page about workflows that contains this text. */
export const blockWith = (text: string, page = "docs/guides/workflows.md"): string =>
  firstCodeIn(read(page), "ts", text)

/** A text, and what replaces it. */
export type Edit = readonly [from: string, to: string]

/** Applies the edits in turn. Throws if the code doesn't contain one of their texts. */
export const edited = (code: string, edits: ReadonlyArray<Edit>): string =>
  edits.reduce((text, [from, to]) => {
    assert.include(text, from)
    return text.replace(from, () => to)
  }, code)

/** The file that the guide's workflows import, with a shorter delay between its retries. */
export const helpers = { "retried.ts": edited(blockWith("const retried"), [["5 seconds", "20 millis"]]) }

/** Creates the table of the strict deadline in a database, and returns the manual's `decide` for May. */
export const makeDecide = Effect.fnUntraced(function* <E>(DatabaseLive: Layer.Layer<SqlClient.SqlClient, E>) {
  const database = yield* Layer.build(DatabaseLive)
  const [, table] = /a table `(decisions .*?)`/.exec(read(reference)) ?? []
  yield* Effect.provide(
    SqlClient.SqlClient.use((sql) => sql.unsafe(`CREATE TABLE ${table}`)),
    database
  )
  const { decide } = yield* importInProject(blockWith("const decide", reference))
  return (value: boolean): Effect.Effect<boolean> => Effect.provide(decide("May", value), database)
})
