/**
 * Effect counts an item of a persisted stream as sent before it has been stored. If the database fails for a second, or
 * loses its answer, the reader waits for that item for ever. If the entity restarts meanwhile, the item is left out.
 *
 * This stores each item in a fiber of its own, which keeps trying for as long as the node has the shard. The stream's next
 * reply waits for that fiber. After a failure, nobody knows what the reader has been told, so it continues from the database.
 */
import type { PersistenceError } from "effect/cluster/ClusterError"
import { WithTransaction } from "effect/cluster/ClusterSchema"
import { AckChunk } from "effect/cluster/Envelope"
import { IncomingEnvelope } from "effect/cluster/Message"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Schedule from "effect/Schedule"
import { innermost } from "../checks/innermost.ts"
import { makeWarning } from "../checks/warning.ts"
import { type Correction, type IncomingRequest, withResponders } from "./correction.ts"

type Respond = IncomingRequest["respond"]

const retryDelay = "500 millis"

const waitingWarning = (error: PersistenceError): string =>
  `a persisted stream is waiting until the database stores its next item (${innermost(error)})`

export const unsavedItems: Correction = ({ scope, withSharding }) => ({
  storage: (base) => {
    const warn = makeWarning()

    const respondToStream = ({ envelope: { address, requestId }, respond }: IncomingRequest): Respond => {
      const isOwner = withSharding(({ hasShardId }) => Effect.succeed(hasShardId(address.shardId)))
      let saving: Fiber.Fiber<void, unknown> | undefined

      const saveAgain = Effect.fnUntraced(
        function* (item: Parameters<Respond>[0], sequence: number) {
          yield* base.unregisterReplyHandler(requestId)
          const replies = yield* base.repliesForUnfiltered([requestId])
          const stored = replies.find((each) => each._tag === "Chunk" && each.sequence === sequence)
          if (stored === undefined) return yield* respond(item)
          const { id } = item.reply
          if (stored.id === String(id)) return
          // A previous owner has stored its own copy after a pause, and the reader will only acknowledge that one.
          const ack = new IncomingEnvelope({ envelope: new AckChunk({ id, address, requestId, replyId: id }) })
          yield* Effect.ignore(withSharding((sharding) => sharding.send(ack)))
        },
        Effect.tapErrorTag("PersistenceError", (error) => warn(waitingWarning(error))),
        Effect.retry({ while: () => isOwner, schedule: Schedule.spaced(retryDelay) })
      )

      return Effect.fnUntraced(function* (item) {
        const { reply, rpc } = item
        const previous = saving === undefined ? Effect.void : Fiber.await(saving)
        const first = Effect.flatMap(previous, () => respond(item))
        // In a transaction, all items succeed or fail together.
        if (reply._tag !== "Chunk" || Context.get(rpc.annotations, WithTransaction)) return yield* first
        const save = Effect.catchTag(first, "PersistenceError", () => saveAgain(item, reply.sequence))
        const fiber = (saving = yield* Effect.forkIn(save, scope, { startImmediately: true }))
        yield* Effect.onInterrupt(Fiber.join(fiber), () =>
          Effect.flatMap(isOwner, (is) => (is ? Effect.void : Fiber.interrupt(fiber)))
        )
      })
    }

    /** Most requests aren't streams, so this only prepares for one at its first item. */
    const respondTo = (request: IncomingRequest): Respond => {
      let respond: Respond | undefined
      return (item) => {
        if (item.reply._tag === "Chunk") respond ??= respondToStream(request)
        return (respond ?? request.respond)(item)
      }
    }

    return withResponders(base, respondTo)
  }
})
