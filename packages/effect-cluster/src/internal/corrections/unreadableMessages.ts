/**
 * If a node lacks the RPC of a stored message, or can't decode its payload, Effect stores a defect as the message's result and logs nothing.
 * A bad deploy therefore destroys the waiting messages, and a rollback doesn't bring them back.
 *
 * This keeps such a message away from `Sharding`, together with the later messages of its entity, so that their order stays. Reading has
 * claimed them, so they stay out of the way until the shard's next owner resets the claims. This node also resets them once a minute, which
 * repeats the error, and lets the entity go on if somebody has deleted the message.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { KeepAliveRpc } from "effect/cluster/Entity"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import * as Reply from "effect/cluster/Reply"
import * as Arr from "effect/Array"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Option from "effect/Option"
import type * as Rpc from "effect/rpc/Rpc"
import * as Schema from "effect/Schema"
import { innermost } from "../checks/innermost.ts"
import { makeReporter } from "../checks/warning.ts"
import {
  type Correction,
  type Incoming,
  type IncomingRequest,
  keyOf,
  maxAddresses,
  type Registration
} from "./correction.ts"
import { isWorkflow } from "./workflowRuns.ts"

/** Milliseconds between two attempts to read the withheld messages. */
const retryInterval = 60_000

/** How many entities are logged by name. */
const maxErrors = 10

/** Returns why a request can't be read, or `undefined` if it can. */
const problemOf = ({ context, entity }: Registration, message: IncomingRequest): Effect.Effect<string | undefined> => {
  const { codecFor, envelope, lastSentReply } = message
  const rpc = entity.protocol.requests.get(envelope.tag) as Rpc.AnyWithProps | undefined
  if (rpc === undefined) {
    // The RPCs of a workflow are Effect's own, and its engine expects an older version to reject those that it doesn't know.
    const isEffects = isWorkflow(entity) || envelope.tag === KeepAliveRpc._tag
    return Effect.succeed(isEffects ? undefined : "this version has no such RPC")
  }
  const payload = Schema.decodeEffect(codecFor(rpc.payloadSchema))(envelope.payload)
  const decode = Option.isNone(lastSentReply)
    ? payload
    : Effect.andThen(payload, Schema.decodeEffect(Reply.Reply(rpc, codecFor))(lastSentReply.value))
  if (Exit.isExit(decode) && Exit.isSuccess(decode)) return Effect.undefined
  return Effect.matchCause(Effect.provideContext(decode as Effect.Effect<unknown, unknown>, context), {
    onSuccess: () => undefined,
    onFailure: (cause) => innermost(Cause.squash(cause))
  })
}

const errorOf = ({ envelope: { address, requestId, tag } }: IncomingRequest, problem: string): string =>
  `the persisted messages of ${address.entityType} ${JSON.stringify(address.entityId)} are waiting, because this node can't read its ` +
  `message ${tag} (${problem}); deploy a version that can, or give it up with DELETE FROM cluster_messages WHERE request_id = ${requestId}`

export const unreadableMessages: Correction = ({ config, types }) => {
  if (Option.isNone(config.runnerAddress)) return {}
  /** The entities whose messages are withheld, by their key. */
  const held = new Map<string, { readonly address: EntityAddress; readonly error: string }>()
  const report = makeReporter(0, Effect.logError)
  let retryAt = 0

  const reportHeld = Effect.suspend(() => {
    const named = [...held].slice(0, maxErrors).map(([key, { error }]) => [key, error])
    const more = held.size - named.length
    const others = more > 0 ? `${more} more entities are waiting for a version that can read their messages` : undefined
    return report({ ...Object.fromEntries(named), others })
  })

  const readable = Effect.fnUntraced(function* (messages: ReadonlyArray<Incoming>) {
    const heldBefore = held.size
    const passed: Array<Incoming> = []
    for (const message of messages) {
      const { address } = message.envelope
      const reader = types.get(address.entityType)
      // Acknowledgements and interruptions may be for an earlier request, which is running.
      if (message._tag === "IncomingRequest" && reader !== undefined) {
        if (held.size > 0 && held.has(keyOf(address))) continue
        const problem = yield* problemOf(reader, message)
        if (problem !== undefined) {
          held.set(keyOf(address), { address, error: errorOf(message, problem) })
          continue
        }
      }
      passed.push(message)
    }
    if (held.size > heldBefore) {
      if (heldBefore === 0) retryAt = (yield* monotonicMillis) + retryInterval
      yield* reportHeld
    }
    return passed
  })

  return {
    storage: (base) => {
      /** The next read returns all messages of these entities in their order, including those before the unreadable one. */
      const resetAddresses: typeof base.resetAddresses = (addresses, ...rest) =>
        Effect.map(base.resetAddresses(addresses, ...rest), () => {
          if (held.size > 0) for (const address of addresses) held.delete(keyOf(address))
        })
      const retryIfDue = Effect.gen(function* () {
        if ((yield* monotonicMillis) < retryAt) return
        const addresses = Array.from(held.values(), ({ address }) => address)
        for (const some of Arr.chunksOf(addresses, maxAddresses)) yield* resetAddresses(some)
      })
      return {
        resetAddresses,
        unprocessedMessages: (...given) =>
          Effect.flatMap(held.size === 0 ? Effect.void : retryIfDue, () =>
            Effect.flatMap(base.unprocessedMessages(...given), (messages) =>
              messages.length === 0 ? Effect.succeed(messages) : readable(messages)
            )
          )
      }
    }
  }
}
