/** Finds out what the previous owner of some shards was working on. It had claimed those messages, and hasn't answered them. */
import * as ShardId from "effect/cluster/ShardId"
import { Snowflake } from "effect/cluster/Snowflake"
import * as Effect from "effect/Effect"
import { SafeIntegers, type SqlClient } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { keyOf } from "../corrections/correction.ts"

/** The work of one entity. */
export interface ClaimedWork {
  readonly kind: "message" | "workflow" | "activity"
  readonly name: string
  /** The entity's oldest open request. For a workflow, that is its run. */
  readonly request: Snowflake
  /** The oldest open activity of a workflow. */
  readonly activity?: Snowflake
}

interface Row {
  readonly id: string | bigint
  readonly shard_id: string
  readonly entity_type: string
  readonly entity_id: string
  readonly tag: string
  /** The payload of an activity's request, which contains its name. */
  readonly activity: string | null
}

const workflowPrefix = "Workflow/"

const withRow = (known: ClaimedWork | undefined, row: Row): ClaimedWork => {
  const request = Snowflake(row.id)
  const entity = `${row.entity_type}/${row.entity_id}`
  if (known === undefined) {
    return entity.startsWith(workflowPrefix) && row.tag === "run"
      ? { kind: "workflow", name: entity.slice(workflowPrefix.length), request }
      : { kind: "message", name: `${entity} ${row.tag}`, request }
  }
  if (known.kind !== "workflow" || row.activity === null) return known
  return { ...known, kind: "activity", name: `${known.name} ${JSON.parse(row.activity).name}`, activity: request }
}

/** Returns the claimed work by the key of its entity. Call it before the claims of these shards are reset. */
export const readClaimedWork = (
  sql: SqlClient,
  shards: ReadonlyArray<string>
): Effect.Effect<ReadonlyMap<string, ClaimedWork>, SqlError> => {
  const no = sql.literal(sql.onDialectOrElse({ pg: () => "FALSE", orElse: () => "0" }))
  // Requests are the rows of kind 0.
  const query = sql<Row>`
    SELECT id, shard_id, entity_type, entity_id, tag,
      CASE WHEN tag = 'activity' AND entity_type LIKE 'Workflow/%' THEN payload END AS activity
    FROM cluster_messages
    WHERE ${sql.in("shard_id", shards)} AND processed = ${no} AND last_read IS NOT NULL AND kind = 0
    ORDER BY rowid`
  return Effect.map(Effect.provideService(query.unprepared, SafeIntegers, true), (rows) => {
    const work = new Map<string, ClaimedWork>()
    for (const row of rows) {
      const shardId = ShardId.fromStringEncoded(row.shard_id)
      const key = keyOf({ shardId, entityType: row.entity_type, entityId: row.entity_id })
      work.set(key, withRow(work.get(key), row))
    }
    return work
  })
}
