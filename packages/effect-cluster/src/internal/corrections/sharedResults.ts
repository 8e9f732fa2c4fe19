/**
 * Effect copies the payload of a call to an entity on the same node, but hands the caller the handler's own result. That result can change
 * later, and has the fields that its schema would leave out. This encodes and decodes it, as it would be for a caller on another node.
 *
 * The result of a persisted message or a workflow reaches a local caller through the storage, which `withCopiedResults` wraps.
 */
import { Interrupt } from "effect/cluster/Envelope"
import { IncomingRequest } from "effect/cluster/Message"
import * as Reply from "effect/cluster/Reply"
import * as Cause from "effect/Cause"
import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import * as RpcSchema from "effect/rpc/RpcSchema"
import type { CodecFor } from "effect/rpc/RpcSerialization"
import * as Schema from "effect/Schema"
import { discardOf } from "./abandonedCalls.ts"
import type { AnyReply, Correction, OutgoingRequest, Storage } from "./correction.ts"
import { deliver } from "./openStreams.ts"

const json = Schema.toCodecJson as CodecFor

/** Returns a copy of a reply, or a defect if it doesn't match its schema. `services` are those of the entity, which encodes it. */
const copyOf = (
  reply: AnyReply,
  { context, rpc }: OutgoingRequest,
  services: Context.Context<never>,
  codecFor: CodecFor
): Effect.Effect<AnyReply> => {
  // An interruption has no value, and its annotations tell this node whether the work was abandoned.
  if (reply._tag === "WithExit" && Exit.isFailure(reply.exit) && Cause.hasInterruptsOnly(reply.exit.cause))
    return Effect.succeed(reply)
  const schema = Reply.Reply(rpc, codecFor) as unknown as Schema.Codec<AnyReply, unknown>
  const { id, requestId } = reply
  return Effect.provideContext(Schema.encodeEffect(schema)(reply), services).pipe(
    Effect.flatMap((encoded) => Effect.provideContext(Schema.decodeEffect(schema)(encoded), context)),
    Effect.catchCause((cause) =>
      Effect.succeed(new Reply.WithExit({ id, requestId, exit: Exit.die(Cause.squash(cause)) }))
    )
  )
}

/** The items of a stream are read from the database, and the workflow engine encodes the results of its steps itself. */
const isShared = ({ envelope: { address, tag }, rpc }: OutgoingRequest): boolean =>
  !RpcSchema.isStreamSchema(rpc.successSchema) && (tag === "run" || !address.entityType.startsWith("Workflow/"))

/** Registers a local caller like one from another node, whose replies come with the services that encode them. */
export const withCopiedResults = (base: Storage): Storage => ({
  ...base,
  registerReplyHandler: (message, ...rest) => {
    if (message._tag !== "OutgoingRequest" || !isShared(message)) return base.registerReplyHandler(message, ...rest)
    const request: OutgoingRequest = message
    const remote = new IncomingRequest({
      envelope: request.envelope,
      lastSentReply: Option.none(),
      codecFor: json,
      respond: ({ context, reply }) => Effect.flatMap(copyOf(reply, request, context, json), request.respond)
    })
    return base.registerReplyHandler(remote, ...rest)
  }
})

export const sharedResults: Correction = (node) => {
  const { codecFor, config, types } = node
  if (!config.simulateRemoteSerialization) return {}

  const respondWithCopy = (request: OutgoingRequest, reply: AnyReply): Effect.Effect<void> => {
    const { address, requestId } = request.envelope
    return Effect.flatMap(copyOf(reply, request, types.get(address.entityType)!.context, codecFor), (copy) =>
      copy._tag === reply._tag
        ? request.respond(copy)
        : // The stream has ended for its reader, so its handler would wait for an acknowledgement for ever.
          Effect.andThen(request.respond(copy), deliver(node, new Interrupt({ id: reply.id, address, requestId })))
    )
  }

  return {
    runners: (base) => ({
      sendLocal: (options) => {
        const { message } = options
        if (message._tag !== "OutgoingRequest" || discardOf(message) !== undefined) return base.sendLocal(options)
        const respond = (reply: AnyReply): Effect.Effect<void> => respondWithCopy(message as OutgoingRequest, reply)
        // Effect creates the incoming message for this attempt alone, so it needs no copy.
        return base.sendLocal({ ...options, send: (incoming) => options.send(Object.assign(incoming, { respond })) })
      }
    })
  }
}
