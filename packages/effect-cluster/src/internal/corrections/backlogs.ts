/**
 * Effect only reads on after a full batch if it has delivered a message from it. It puts the messages for a full mailbox aside,
 * so every 1,024 of those delay all newer messages by a whole poll.
 *
 * This asks for another read after each full batch. It stops once a batch ends with the same message as the one before it,
 * because those messages are then being released again, and the reads would never end.
 */
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Effect from "effect/Effect"
import type { Correction } from "./correction.ts"

export const backlogs: Correction = ({ withSharding }) => {
  /** The last message of the previous batch, if that has caused this read. */
  let previous: Snowflake | undefined
  return {
    storage: (base) => ({
      unprocessedMessages: (shardIds, options) =>
        Effect.tap(base.unprocessedMessages(shardIds, options), (messages) => {
          const last = messages[(options?.limit ?? 0) - 1]?.envelope
          const id = last?._tag === "Request" ? last.requestId : last?.id
          previous = id === previous ? undefined : id
          return previous === undefined ? Effect.void : withSharding(({ pollStorage }) => pollStorage)
        })
    })
  }
}
