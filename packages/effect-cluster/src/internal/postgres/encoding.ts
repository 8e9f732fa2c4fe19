/**
 * Copes with a database whose encoding lacks some characters. Effect would try to store such a character for ever, in silence.
 *
 * A new database is rejected. One that already has gc's tables has to open, so its payloads and results are stored with JSON's escapes,
 * which every reader understands. IDs and keys aren't JSON, so a call that has such a character in one of them ends with a defect.
 */
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { SetupFailed } from "../../SetupFailed.ts"
import { innermost } from "../checks/innermost.ts"
import { hasSqlState } from "./sqlState.ts"

/** With `SQL_ASCII`, PostgreSQL stores the client's bytes as they are. */
const completeEncodings = new Set(["UTF8", "SQL_ASCII"])

const untranslatableCharacter = "22P05"

/** The columns of Effect's messages and replies that contain JSON. */
const jsonColumns = ["payload", "headers"]

type Row = Record<string, unknown>

const escapeCharacter = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`

const escapeRow = (row: Row): Row => {
  const escaped = { ...row }
  for (const column of jsonColumns) {
    const json = row[column]
    if (typeof json === "string") escaped[column] = json.replaceAll(/[\u0080-\uffff]/g, escapeCharacter)
  }
  return escaped
}

/** Returns the `insert` that suits the database's encoding. Fails if that encoding lacks characters and the database is new. */
export const checkedInsert = (sql: SqlClient): Effect.Effect<SqlClient["insert"], SetupFailed | SqlError> =>
  Effect.gen(function* () {
    const [answer] = yield* sql`SELECT current_setting('server_encoding'), to_regclass('cluster_messages') IS NULL`
      .values
    const [encoding, isNew] = answer as readonly [string, boolean]
    if (completeEncodings.has(encoding)) return sql.insert
    if (isNew) return yield* new SetupFailed({ reason: "encoding", detail: `it uses ${encoding}` })
    // Effect's storage inserts one row at a time.
    return ((row: Row) => sql.insert(escapeRow(row))) as SqlClient["insert"]
  })

/** Turns the failure to store an ID or a key into a defect, because the workflow engine takes every error for an outage. */
export const dieIfUntranslatable = <A, E>(statement: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.catchIf(
    statement,
    (error) => hasSqlState(error, untranslatableCharacter),
    (error) =>
      Effect.die(
        new Error(
          "cannot store the message: the database's encoding lacks a character of its entity's ID, its key or its " +
            `step's name; leave that character out, or move to a database that uses UTF-8 (${innermost(error)})`
        )
      )
  )
