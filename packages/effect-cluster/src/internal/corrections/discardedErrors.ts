/**
 * If a persisted message was sent with `discard` and its handler fails, Effect stores the error as the message's result, where nobody sees
 * it. This logs that error. The receiver can't tell whether anybody waits for a result, so the sender adds a header.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import { type Correction, type Incoming, isPersisted, type Outgoing, withRespond } from "./correction.ts"

const header = "gc-discard"

const addHeader = ({ discard, message }: { readonly discard: boolean; readonly message: Outgoing }): void => {
  if (!discard || message._tag !== "OutgoingRequest" || !isPersisted(message.rpc)) return
  const { address, headers } = message.envelope
  // The result of a workflow is there to be polled, and its other messages are Effect's own.
  if (address.entityType.startsWith("Workflow/")) return
  // The envelope belongs to this message alone, but its headers may be shared.
  const marked = Object.assign(Object.create(Object.getPrototypeOf(headers)), headers, { [header]: "1" })
  Object.assign(message.envelope, { headers: marked })
}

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
  runners: (base) => ({
    notify: (options) => {
      addHeader(options)
      return base.notify(options)
    },
    notifyLocal: (options) => {
      addHeader(options)
      return base.notifyLocal(options)
    }
  }),
  storage: (base) => ({
    unprocessedMessages: (...given) => Effect.map(base.unprocessedMessages(...given), allLogged),
    unprocessedMessagesById: (...given) => Effect.map(base.unprocessedMessagesById(...given), allLogged)
  })
})
