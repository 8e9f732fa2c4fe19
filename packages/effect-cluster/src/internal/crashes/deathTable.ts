/**
 * The table `cluster_deaths`, which has a row for each entity or singleton that is suspected of ending its process.
 * A row without a shard is a notice that a runner has died, or is stopping after an uncaught exception, for a successor that couldn't see that.
 *
 * Later releases have to read these rows, so the columns and `idOf` must not change. The statements work in every dialect of SQL.
 */
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { createHash } from "node:crypto"

/** After how many milliseconds a row is deleted, in case nobody asks for its entity again. */
const maxAge = 24 * 60 * 60 * 1_000

/** How many milliseconds a death is moved back to end its quarantine early. That is longer than any quarantine. */
const releaseTime = 60 * 60 * 1_000

export interface DeathRow {
  readonly id: string
  readonly shard: string
  /** How many processes in a row have died during the work, not counting `runner`. */
  readonly deaths: number
  /** When the last of them died, in milliseconds since 1970. */
  readonly diedAt: number
  /** The address of the runner that is doing the work, or `null` while the work waits. */
  readonly runner: string | null
}

/** Returns the ID of a row. It is a hash, because an entity's ID can be longer than a column or have characters that it rejects. */
export const idOf = (key: string): string => createHash("sha256").update(key).digest("hex")

/** Creates the table unless it exists. If several nodes try that at once, all but one can fail, so a failure only counts if no table is there. */
export const createDeathTable = (sql: SqlClient): Effect.Effect<void, SqlError> => {
  const find = sql`SELECT id FROM cluster_deaths WHERE 1 = 0`.unprepared
  const create = sql`
    CREATE TABLE cluster_deaths (
      id VARCHAR(64) NOT NULL PRIMARY KEY,
      shard_id VARCHAR(255) NOT NULL,
      deaths INT NOT NULL,
      died_at BIGINT NOT NULL,
      runner VARCHAR(255)
    )`.unprepared
  const createOrFind = Effect.catchTag(create, "SqlError", (error) => Effect.mapError(find, () => error))
  return Effect.asVoid(Effect.catchTag(find, "SqlError", () => createOrFind))
}

/** Returns all rows, and deletes those that have expired. */
export const readRows = (sql: SqlClient, now: number): Effect.Effect<ReadonlyArray<DeathRow>, SqlError> =>
  Effect.gen(function* () {
    const found = yield* sql`SELECT id, shard_id, deaths, died_at, runner FROM cluster_deaths`.values
    const rows = found.map(
      ([id, shard, deaths, diedAt, runner]) =>
        ({ id, shard, deaths: Number(deaths), diedAt: Number(diedAt), runner }) as DeathRow
    )
    const current = rows.filter(({ diedAt }) => diedAt >= now - maxAge)
    if (current.length < rows.length) yield* sql`DELETE FROM cluster_deaths WHERE died_at < ${now - maxAge}`
    return current
  })

export const saveRow = (sql: SqlClient, row: DeathRow): Effect.Effect<unknown, SqlError> =>
  sql.withTransaction(
    Effect.andThen(
      sql`DELETE FROM cluster_deaths WHERE id = ${row.id}`,
      sql`
        INSERT INTO cluster_deaths (id, shard_id, deaths, died_at, runner)
        VALUES (${row.id}, ${row.shard}, ${row.deaths}, ${Math.floor(row.diedAt)}, ${row.runner})`
    )
  )

/** Leaves a notice that a runner has died. It can fail if another node is leaving it at the same time. */
export const saveNotice = (sql: SqlClient, runner: string, at: number): Effect.Effect<unknown, SqlError> =>
  saveRow(sql, { id: idOf(runner), shard: "", deaths: 1, diedAt: at, runner: null })

/** Returns the time of the notice about a runner, if there is one among some rows. */
export const noticeOf = (rows: ReadonlyArray<DeathRow>, runner: string): number | undefined => {
  const id = idOf(runner)
  return rows.find((row) => row.id === id)?.diedAt
}

/** Returns the time of the latest notice among some rows, or `-Infinity` if there is none. */
export const latestNotice = (rows: ReadonlyArray<DeathRow>): number =>
  rows.reduce((latest, { diedAt, shard }) => (shard === "" ? Math.max(latest, diedAt) : latest), -Infinity)

/** Returns a row whose quarantine is over, with the same count. */
export const withoutQuarantine = (row: DeathRow, now: number): DeathRow => ({ ...row, diedAt: now - releaseTime })

/** Whether a row's last death has been moved back, or is that old anyway. This leaves room for the differences between clocks. */
export const isReleased = ({ diedAt }: DeathRow, now: number): boolean => now - diedAt > releaseTime / 2

/** Ends the quarantine of all work that is waiting. */
export const endQuarantines = (sql: SqlClient, now: number): Effect.Effect<unknown, SqlError> => {
  const diedAt = Math.floor(now - releaseTime)
  return sql`UPDATE cluster_deaths SET died_at = ${diedAt} WHERE deaths >= 2 AND runner IS NULL AND died_at > ${diedAt}`
}

/** Records that the death of a runner no longer counts against the work. It does nothing if another runner has taken over. */
export const releaseRow = (
  sql: SqlClient,
  { deaths, id }: DeathRow,
  runner: string
): Effect.Effect<unknown, SqlError> =>
  sql`UPDATE cluster_deaths SET runner = NULL, deaths = ${deaths} WHERE id = ${id} AND runner = ${runner}`

/** Clears the count of work that a runner has finished. It does nothing if another runner is doing the work. */
export const deleteRow = (sql: SqlClient, { id }: DeathRow, runner: string): Effect.Effect<unknown, SqlError> =>
  sql`DELETE FROM cluster_deaths WHERE id = ${id} AND (runner = ${runner} OR runner IS NULL)`
