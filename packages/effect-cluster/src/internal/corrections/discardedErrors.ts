/**
 * If a persisted message was sent with `discard` and its handler fails, Effect stores the error as the message's result, where nobody sees
 * it. This logs that error. The receiver can't tell whether anybody waits for a result, so the sender adds a header.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import {
  addHeader,
  type Correction,
  type Incoming,
  isPersisted,
  type OutgoingRequest,
  withNotifications,
  withRespond
} from "./correction.ts"

const header = "gc-discard"

/** The result of a workflow is there to be polled, and its other messages are Effect's own. */
const isUnwatched = ({ envelope, rpc }: OutgoingRequest): boolean =>
  isPersisted(rpc) && !envelope.address.entityType.startsWith("Workflow/")

const logged = (message: Incoming): Incoming => {
  if (message._tag !== "IncomingRequest" || message.envelope.headers[header] === undefined) return message
  return withRespond(message, (answer) => {
    const { reply } = answer
    const saved = message.respond(answer)
    if (reply._tag === "Chunk" || Exit.isSuccess(reply.exit) || Cause.hasInterruptsOnly(reply.exit.cause)) return saved
    const { address, tag } = message.envelope
    const text =
      `the persisted message ${tag} to ${address.entityType} ${JSON.stringify(address.entityId)} was sent with "discard" ` +
      "and has failed, so it won't be tried again:"
    return Effect.andThen(saved, Effect.logError(printable(text), reply.exit.cause))
  })
}

const allLogged = (messages: Array<Incoming>): Array<Incoming> => messages.map(logged)

export const discardedErrors: Correction = () => ({
  runners: (base) =>
    withNotifications(base, ({ discard, message }, send) => {
      if (discard && message._tag === "OutgoingRequest" && isUnwatched(message)) addHeader(message, header, "1")
      return send()
    }),
  storage: (base) => ({
    unprocessedMessages: (...given) => Effect.map(base.unprocessedMessages(...given), allLogged),
    unprocessedMessagesById: (...given) => Effect.map(base.unprocessedMessagesById(...given), allLogged)
  })
})
