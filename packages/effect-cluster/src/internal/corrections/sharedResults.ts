/**
 * Effect copies the payload of a call to an entity on the same node, but hands the caller the handler's own result. That result can change
 * later, and has the fields that its schema would leave out. This encodes and decodes it, as it would be for a caller on another node.
 *
 * The result of a persisted message or a workflow reaches a local caller through the storage, which `withCopiedResults` wraps.
 *
 * Effect replaces a result that it can't encode with a defect, and logs nothing. A persisted message may have no caller who would see that
 * defect, so the entity's node logs it here.
 */
import { MalformedMessage } from "effect/cluster/ClusterError"
import { Interrupt, type Request } from "effect/cluster/Envelope"
import { IncomingRequest } from "effect/cluster/Message"
import * as Reply from "effect/cluster/Reply"
import * as Cause from "effect/Cause"
import type * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import type * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import type { CodecFor } from "effect/rpc/RpcSerialization"
import * as Schema from "effect/Schema"
import { innermost } from "../checks/innermost.ts"
import { makeReporter } from "../checks/warning.ts"
import { discardOf } from "./abandonedCalls.ts"
import {
  type AnyReply,
  type Correction,
  type IncomingRequest as Received,
  type OutgoingRequest,
  type Storage,
  withResponders
} from "./correction.ts"
import { deliver } from "./openStreams.ts"

const json = Schema.toCodecJson as CodecFor

type Answer = Reply.ReplyWithContext<Rpc.Any>
type Target = Pick<Request.Any, "address" | "tag">

/**
 * Returns a copy of a reply, or a defect if it doesn't match its schema. `services` are those of the entity, which encodes it.
 * That defect is encoded and decoded too, as it is for a remote caller.
 */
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
    Effect.catchCause((cause) => {
      const defect = new MalformedMessage({ cause: Cause.squash(cause) })
      const replacement = Reply.ReplyWithContext.fromDefect({ id, requestId, defect })
      return Reply.serialize(replacement, codecFor)
    }),
    Effect.flatMap((encoded) => Effect.provideContext(Schema.decodeEffect(schema)(encoded), context)),
    Effect.catchCause((cause) =>
      Effect.succeed(new Reply.WithExit({ id, requestId, exit: Exit.die(Cause.squash(cause)) }))
    )
  )
}

/** The workflow engine encodes the results of its steps itself. */
const isStep = ({ address, tag }: Target): boolean => tag !== "run" && address.entityType.startsWith("Workflow/")

/** The items of a stream are read from the database. */
const isShared = ({ envelope, rpc }: OutgoingRequest): boolean =>
  !RpcSchema.isStreamSchema(rpc.successSchema) && !isStep(envelope)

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

/** Returns a function that logs an invalid result, once a minute for each RPC. */
const makeInvalidLog = (): ((target: Target, error: MalformedMessage) => Effect.Effect<void>) => {
  const reporters = new Map<string, ReturnType<typeof makeReporter>>()
  return ({ address: { entityId, entityType }, tag }, error) => {
    const key = `${entityType} ${tag}`
    const report = reporters.getOrInsertComputed(key, () => makeReporter(0, Effect.logError))
    return report({
      text:
        `the result of ${tag} from ${entityType} ${JSON.stringify(entityId)} doesn't match its schema, so its caller gets a defect ` +
        `(${innermost(error)})`
    })
  }
}

export const sharedResults: Correction = (node) => {
  const { codecFor, config, types } = node
  const logInvalid = makeInvalidLog()

  /** Tries to encode a reply, and logs why that has failed. */
  const canEncode = (target: Target, answer: Answer): Effect.Effect<boolean> =>
    Effect.matchEffect(Reply.serialize(answer, json), {
      onSuccess: () => Effect.succeed(true),
      onFailure: (error) => Effect.as(logInvalid(target, error), false)
    })

  /** An invalid item ends a stream for its reader, so its handler would wait for an acknowledgement for ever. */
  const endStream = ({ address }: Target, { id, requestId }: AnyReply): Effect.Effect<void> =>
    deliver(node, new Interrupt({ id, address, requestId }))

  const respondToStored = ({ envelope, respond }: Received): Received["respond"] => {
    if (isStep(envelope)) return respond
    let hasEnded = false
    return Effect.fnUntraced(function* (answer) {
      // The defect has been stored as the request's last reply, and there can only be one.
      if (hasEnded) return
      const isEncoded = yield* canEncode(envelope, answer)
      yield* respond(answer)
      if (isEncoded || answer.reply._tag !== "Chunk") return
      hasEnded = true
      yield* endStream(envelope, answer.reply)
    })
  }

  const respondWithCopy = (request: OutgoingRequest, reply: AnyReply): Effect.Effect<void> => {
    const { envelope } = request
    const services = types.get(envelope.address.entityType)!.context
    const copied = copyOf(reply, request, services, codecFor)
    return Effect.flatMap(copied, (copy) =>
      copy._tag === reply._tag
        ? request.respond(copy)
        : Effect.andThen(request.respond(copy), endStream(envelope, reply))
    )
  }

  return {
    storage: (base) => withResponders(base, respondToStored),
    runners: (base) => ({
      sendLocal: (options) => {
        const { message } = options
        if (
          !config.simulateRemoteSerialization ||
          message._tag !== "OutgoingRequest" ||
          discardOf(message) !== undefined
        )
          return base.sendLocal(options)
        const respond = (reply: AnyReply): Effect.Effect<void> => respondWithCopy(message as OutgoingRequest, reply)
        // Effect creates the incoming message for this attempt alone, so it needs no copy.
        return base.sendLocal({ ...options, send: (incoming) => options.send(Object.assign(incoming, { respond })) })
      }
    })
  }
}
