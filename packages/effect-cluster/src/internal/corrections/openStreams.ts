/** Lets a correction search Effect's tables for what the readers of this node's persisted streams have done. */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import { IncomingEnvelope } from "effect/cluster/Message"
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Effect from "effect/Effect"
import * as Equal from "effect/Equal"
import { SafeIntegers } from "effect/sql/SqlClient"
import type { SqlError } from "effect/sql/SqlError"
import { innermost } from "../checks/innermost.ts"
import { type IncomingRequest, type Node, type Storage, withResponders } from "./correction.ts"

/** The least number of milliseconds between two searches. A busy node reads its messages far more often. */
const interval = 1_000

const failureWarning = (error: SqlError): string =>
  `persisted streams may stay open, because this node couldn't check on their readers (${innermost(error)})`

/** The columns that the tables of messages and of replies have in common. */
export interface Row {
  readonly id: string | bigint
  readonly request_id: string | bigint
}

type Rows = Effect.Effect<ReadonlyArray<Row>, SqlError>

/** Runs a query with a list of IDs, which are too large for numbers. */
export const rowsOf = (query: { readonly unprepared: Rows }): Rows =>
  query.unprepared.pipe(Effect.provideService(SafeIntegers, true), Effect.withTracerEnabled(false))

/**
 * Hands an acknowledgement or an interruption to its entity, unless that has left this node. It doesn't wait, and gives up
 * after a second, because an entity only takes longer while it starts, and then has no handler that needs the message.
 */
export const deliver = (
  { context, scope, withSharding }: Node,
  envelope: IncomingEnvelope["envelope"]
): Effect.Effect<void> =>
  withSharding((sharding) => sharding.send(new IncomingEnvelope({ envelope }))).pipe(
    Effect.timeout("1 second"),
    Effect.ignoreCause,
    Effect.setContext(context),
    Effect.forkIn(scope, { startImmediately: true }),
    Effect.asVoid
  )

interface Search {
  /** The streams to search for, by their request. Those of a shard that moves are removed. */
  readonly streams: Map<Snowflake, { readonly address: EntityAddress }>
  /** Sees the replies to a request, and keeps `streams` up to date. */
  readonly respondTo: (request: IncomingRequest) => IncomingRequest["respond"]
  readonly search: Effect.Effect<void, SqlError>
}

/** Wraps a storage so that it searches before it reads messages. A node without open streams never searches. */
export const withSearch = ({ warn }: Node, base: Storage, { respondTo, search, streams }: Search): Partial<Storage> => {
  const reads = withResponders(base, respondTo)
  let searchedAt = -Infinity
  const searchIfDue = Effect.flatMap(monotonicMillis, (now) => {
    if (streams.size === 0 || now - searchedAt < interval) return Effect.void
    searchedAt = now
    return Effect.catchTag(search, "SqlError", (error) => warn("failed search", failureWarning(error)))
  })
  return {
    ...reads,
    unprocessedMessages: (...given) => Effect.flatMap(searchIfDue, () => reads.unprocessedMessages(...given)),
    // Effect calls this once the entities of a shard have stopped.
    unregisterShardReplyHandlers: (shardId, ...rest) =>
      Effect.suspend(() => {
        for (const [id, { address }] of streams) if (Equal.equals(address.shardId, shardId)) streams.delete(id)
        return base.unregisterShardReplyHandlers(shardId, ...rest)
      })
  }
}
