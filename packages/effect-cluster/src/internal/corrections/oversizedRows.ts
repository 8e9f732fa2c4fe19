/**
 * `PgClient` can write a row that is larger than its `maxMessageSize`, but can't read it. A node reads all its messages in one query, and
 * all awaited results in another, so one such row would block the others for good.
 *
 * This ends the call of an oversized message with a defect before it is stored, and stores a defect in place of an oversized result.
 */
import * as Message from "effect/cluster/Message"
import * as Reply from "effect/cluster/Reply"
import * as Effect from "effect/Effect"
import type { CodecFor } from "effect/rpc/RpcSerialization"
import * as Schema from "effect/Schema"
import type { SqlClient } from "effect/sql/SqlClient"
import type { Storage } from "./correction.ts"

/** The default of `PgClient`, in bytes. */
const defaultLimit = 16 * 1_024 * 1_024

/** The bytes that a row needs besides its JSON, for its key and the other columns. */
const overhead = 4_096

/** The part of `PgClient` that `SqlClient` lacks. */
interface PgClient {
  readonly config?: { readonly maxMessageSize?: number | undefined }
}

export const withoutOversizedRows = (base: Storage, sql: SqlClient): Storage => {
  if (sql.driver !== "pg") return base
  const limit = (sql as PgClient).config?.maxMessageSize ?? defaultLimit

  const errorOf = (what: string, encoded: unknown): Error | undefined => {
    const bytes = Buffer.byteLength(JSON.stringify(encoded)) + overhead
    if (bytes <= limit) return undefined
    return new Error(
      `cannot store ${what}: it needs ${bytes} bytes, but PgClient only reads ${limit}; store large data elsewhere, or raise ` +
        "the maxMessageSize of PgClient on all nodes"
    )
  }

  return {
    ...base,
    // The message keeps its encoded payload, so the storage doesn't encode it again.
    saveRequest: (message, ...rest) =>
      Effect.flatMap(Message.serializeEnvelope(message), (encoded) => {
        const { address, tag } = message.envelope
        const error = errorOf(`the message ${tag} to ${address.entityType}`, encoded)
        return error === undefined ? base.saveRequest(message, ...rest) : Effect.die(error)
      }),
    saveReply: (answer, ...rest) =>
      Effect.matchEffect(Reply.serialize(answer, Schema.toCodecJson as CodecFor), {
        // The storage has its own defect for a result that can't be encoded.
        onFailure: () => base.saveReply(answer, ...rest),
        onSuccess: (encoded) => {
          const defect = errorOf(`the result of ${answer.rpc._tag}`, encoded)
          if (defect === undefined) return base.saveReply(answer, ...rest)
          const { id, requestId } = answer.reply
          const replacement = Reply.ReplyWithContext.fromDefect({ id, requestId, defect })
          return Effect.andThen(Effect.logError(defect.message), base.saveReply(replacement, ...rest))
        }
      })
  }
}
