/**
 * Effect stores the key of a message as `TYPE/ID/TAG/KEY`, without escaping. The entity `a` with the key `b/Book/c` would therefore get the
 * stored result of the entity `a/Book/b` with the key `c`.
 *
 * Escaping would change the keys that are already stored. Instead, a message that counts as a duplicate ends with a defect if the original
 * belongs to another entity or RPC. That needs a query, but only for a duplicate whose key can be read in more than one way.
 */
import { PersistenceError } from "effect/cluster/ClusterError"
import * as Envelope from "effect/cluster/Envelope"
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Effect from "effect/Effect"
import type { SqlClient } from "effect/sql/SqlClient"
import type { Storage } from "./correction.ts"

/** The keys of a workflow's steps always have more slashes, but Effect derives the IDs of its executions from a hash. */
const isAmbiguous = (key: string): boolean => !key.startsWith("Workflow/") && key.split("/").length > 4

const errorOf = ({ address, tag }: Envelope.Request.Any, key: string): Error =>
  new Error(
    `cannot send ${tag} to ${address.entityType} ${JSON.stringify(address.entityId)}: a message of another entity or RPC is already ` +
      `stored under ${JSON.stringify(key)}; escape the slashes in your IDs and keys, for example with encodeURIComponent`
  )

export const withUnambiguousKeys = (base: Storage, sql: SqlClient): Storage => {
  const checkOriginal = (envelope: Envelope.Request.Any, id: Snowflake): Effect.Effect<void, PersistenceError> => {
    const key = Envelope.primaryKey(envelope)
    if (key === null || !isAmbiguous(key)) return Effect.void
    const { address, tag } = envelope
    const others = sql`
      SELECT 1 FROM cluster_messages
      WHERE id = ${String(id)} AND NOT (entity_type = ${address.entityType} AND entity_id = ${address.entityId} AND tag = ${tag})`
    return Effect.flatMap(PersistenceError.refail(others), (rows) =>
      rows.length === 0 ? Effect.void : Effect.die(errorOf(envelope, key))
    )
  }
  return {
    ...base,
    saveRequest: (message, ...rest) =>
      Effect.tap(base.saveRequest(message, ...rest), (result) =>
        result._tag === "Duplicate" ? checkOriginal(message.envelope, result.originalId) : Effect.void
      )
  }
}
