import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import type { SetupFailed } from "../../SetupFailed.ts"
import { checkedInsert } from "./encoding.ts"
import { reserveWritable } from "./standbys.ts"

export const isPostgres = (sql: SqlClient): boolean => sql.onDialectOrElse({ pg: () => true, orElse: () => false })

/** Returns the client that Effect's storages get. It shares its pool and its transactions with the app's client, which doesn't change. */
export const clientForStorages = (own: SqlClient): Effect.Effect<SqlClient, SetupFailed | SqlError> =>
  Effect.gen(function* () {
    const sql = own.withoutTransforms()
    const call = sql as (...given: ReadonlyArray<unknown>) => unknown
    const client: SqlClient = Object.assign((...given: ReadonlyArray<unknown>) => call(...given), sql, {
      insert: yield* checkedInsert(sql),
      reserve: reserveWritable(sql),
      withoutTransforms: () => client
    })
    return client
  })
