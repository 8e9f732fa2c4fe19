import { MessageStorage } from "effect/cluster/MessageStorage"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import { SqlClient } from "effect/sql/SqlClient"
import { isPostgres } from "./client.ts"
import { dieIfUntranslatable } from "./encoding.ts"
import { makeStandbyWatch } from "./standbys.ts"
import { revokeWebRoles } from "./webRoles.ts"

const make = Effect.gen(function* () {
  const base = yield* MessageStorage
  const sql = yield* SqlClient
  if (!isPostgres(sql)) return base
  yield* revokeWebRoles(sql)
  const watched = yield* makeStandbyWatch(sql)
  return MessageStorage.of({
    ...base,
    saveRequest: (...given) => dieIfUntranslatable(watched(base.saveRequest(...given))),
    requestIdForPrimaryKey: (...given) => dieIfUntranslatable(base.requestIdForPrimaryKey(...given)),
    saveEnvelope: (...given) => watched(base.saveEnvelope(...given)),
    saveReply: (...given) => watched(base.saveReply(...given)),
    clearReplies: (...given) => watched(base.clearReplies(...given)),
    // The messages are answered with the `saveReply` of the storage on which they were read.
    unprocessedMessages(...given) {
      return watched(base.unprocessedMessages.apply(this, given))
    }
  })
})

/** Adds the safeguards of `standbys.ts`, `encoding.ts` and `webRoles.ts` to a message storage on PostgreSQL, once all tables exist. */
export const withPostgresSafeguards = <E, R>(
  storage: Layer.Layer<MessageStorage, E, R>
): Layer.Layer<MessageStorage, E, R | SqlClient> => Layer.provide(Layer.effect(MessageStorage, make), storage)
