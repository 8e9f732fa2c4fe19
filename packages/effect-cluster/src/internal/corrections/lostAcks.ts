/**
 * A persisted stream waits for the message that acknowledges its last item, and Effect only keeps the newest of those messages.
 * With `unsavedItems.ts`, a previous owner that resumes after a pause can store a further item before it notices the move. The
 * acknowledgement of that item then replaces the one for which the present owner waits.
 *
 * The item's own row also says whether the reader has acknowledged it, so this looks there. Delete it with `unsavedItems.ts`.
 */
import type { EntityAddress } from "effect/cluster/EntityAddress"
import { AckChunk } from "effect/cluster/Envelope"
import { Snowflake } from "effect/cluster/Snowflake"
import * as Effect from "effect/Effect"
import type { Correction, IncomingRequest } from "./correction.ts"
import { deliver, type Row, rowsOf, withSearch } from "./openStreams.ts"

export const lostAcks: Correction = (node) => {
  const { sql } = node
  /** The last item of each stream, until a search finds it acknowledged. */
  const streams = new Map<Snowflake, { readonly address: EntityAddress; readonly id: Snowflake }>()

  const respondTo =
    ({ envelope: { address, requestId }, respond }: IncomingRequest): IncomingRequest["respond"] =>
    (item) => {
      if (item.reply._tag === "Chunk") streams.set(requestId, { address, id: item.reply.id })
      else streams.delete(requestId)
      return respond(item)
    }

  const search = Effect.gen(function* () {
    const ids = sql.literal(Array.from(streams.values(), ({ id }) => id).join())
    // Every database converts this literal to its own type for booleans.
    const query = sql<Row>`SELECT id, request_id FROM cluster_replies WHERE acked = '1' AND id IN (${ids})`
    for (const row of yield* rowsOf(query)) {
      const id = Snowflake(row.id)
      const requestId = Snowflake(row.request_id)
      const last = streams.get(requestId)
      if (last?.id !== id) continue
      streams.delete(requestId)
      // Usually, the entity gets the reader's own message too. A second acknowledgement of an item changes nothing.
      yield* deliver(node, new AckChunk({ id, address: last.address, requestId, replyId: id }))
    }
  })

  return { storage: (base) => withSearch(node, base, { respondTo, search, streams }) }
}
