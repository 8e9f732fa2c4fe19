/**
 * If a persisted message was sent with `discard` and its handler fails, Effect stores the error as the message's result, where nobody sees
 * it. This logs that error. The receiver can't tell whether anybody waits for a result, so the sender adds a header.
 *
 * The defect with which a workflow ends is stored in the same silence. That is always logged, because the caller may have gone days ago.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Workflow from "effect/workflow/Workflow"
import {
  addHeader,
  type AnyReply,
  type Correction,
  type Incoming,
  isPersisted,
  type OutgoingRequest,
  withNotifications,
  withRespond
} from "./correction.ts"
import { isRun } from "./workflowRuns.ts"

const header = "gc-discard"

/** The result of a workflow is there to be polled, and its other messages are Effect's own. */
const isUnwatched = ({ envelope, rpc }: OutgoingRequest): boolean =>
  isPersisted(rpc) && !envelope.address.entityType.startsWith("Workflow/")

/** Returns the cause of a message's failure. */
const failureOf = (reply: AnyReply): Cause.Cause<unknown> | undefined =>
  reply._tag === "WithExit" && Exit.isFailure(reply.exit) && !Cause.hasInterruptsOnly(reply.exit.cause)
    ? reply.exit.cause
    : undefined

/** Returns the cause with which a workflow has ended, if that contains a defect. */
const defectOf = (reply: AnyReply): Cause.Cause<unknown> | undefined => {
  if (reply._tag === "Chunk" || Exit.isFailure(reply.exit)) return failureOf(reply)
  const result: unknown = reply.exit.value
  if (!Workflow.isResult(result) || result._tag === "Suspended" || Exit.isSuccess(result.exit)) return undefined
  return Cause.hasDies(result.exit.cause) ? result.exit.cause : undefined
}

const logged = (message: Incoming): Incoming => {
  if (message._tag !== "IncomingRequest") return message
  const { address, headers, tag } = message.envelope
  const isOfWorkflow = isRun(message.envelope)
  if (!isOfWorkflow && headers[header] === undefined) return message
  return withRespond(message, (answer) => {
    const saved = message.respond(answer)
    const cause = isOfWorkflow ? defectOf(answer.reply) : failureOf(answer.reply)
    if (cause === undefined) return saved
    const entity = `${address.entityType} ${JSON.stringify(address.entityId)}`
    const text = isOfWorkflow
      ? `${entity} has ended with a defect, and won't be tried again:`
      : `the persisted message ${tag} to ${entity} was sent with "discard" and has failed, so it won't be tried again:`
    return Effect.andThen(saved, Effect.logError(printable(text), cause))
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
