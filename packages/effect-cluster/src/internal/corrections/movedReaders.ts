/**
 * Effect doesn't cancel a persisted request whose caller is an entity or a singleton that moves or restarts, or whose node
 * stops. That is right for a message, but nobody can read a stream without a key again, so it blocks its entity for ever.
 *
 * This cancels such a stream if its reader has gone, and Effect hasn't sent an interruption itself. One that is opened
 * while the node stops isn't stored at all.
 */
import { Persisted, Uninterruptible } from "effect/cluster/ClusterSchema"
import { Interrupt } from "effect/cluster/Envelope"
import { OutgoingEnvelope } from "effect/cluster/Message"
import { SaveResult } from "effect/cluster/MessageStorage"
import type { Snowflake } from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as PrimaryKey from "effect/PrimaryKey"
import * as RpcSchema from "effect/rpc/RpcSchema"
import { innermost } from "../checks/innermost.ts"
import { makeWarning } from "../checks/warning.ts"
import { type Correction, type Outgoing, type OutgoingRequest, withRespond } from "./correction.ts"

/** How long to wait for Effect's own interruption, which follows at once if there is one. */
const delay = "10 millis"

/** Effect gives its own interruptions the same time. A longer one would hold up a node that stops. */
const timeout = "1 second"

/** Whether a request opens a persisted stream that nobody else can read, and that may be interrupted. */
export const needsItsReader = ({ annotations, envelope, rpc }: OutgoingRequest): boolean =>
  RpcSchema.isStreamSchema(rpc.successSchema) &&
  Context.get(annotations, Persisted) &&
  Context.get(annotations, Uninterruptible) === false &&
  !PrimaryKey.isPrimaryKey(envelope.payload)

const failureWarning = (type: string, error: unknown): string =>
  `a persisted stream of ${type} may stay open, because its reader has stopped and the cancellation wasn't confirmed; return it with ` +
  `Rpc.fork to keep its entity free for other calls (${innermost(error)})`

export const movedReaders: Correction = ({ context, scope, withSharding }) => {
  /** The streams that this node reads, until they end or are cancelled. */
  const open = new Set<Snowflake>()
  const warn = makeWarning()

  const cancel = ({ envelope: { address, requestId }, rpc }: OutgoingRequest): Effect.Effect<void> =>
    withSharding(
      Effect.fnUntraced(function* ({ getSnowflake, sendOutgoing }) {
        if (!open.delete(requestId)) return
        const envelope = new Interrupt({ id: yield* getSnowflake, address, requestId })
        yield* Effect.timeout(sendOutgoing(new OutgoingEnvelope({ envelope, rpc }), false), timeout)
      })
    ).pipe(
      Effect.catchDefect(Effect.fail),
      Effect.catch((error) => warn(failureWarning(address.entityType, error)))
    )

  const cancelSoon = (request: OutgoingRequest): Effect.Effect<unknown> =>
    Effect.sleep(delay).pipe(
      // If the node stops meanwhile, it cancels the stream first.
      Effect.ensuring(cancel(request)),
      // The reader's transaction has ended.
      Effect.setContext(context),
      Effect.forkIn(scope, { startImmediately: true })
    )

  /** Wraps a method that sends a message. For a stream, it runs until the last reply, or until the reader goes. */
  const watched =
    <Options extends { readonly message: Outgoing }, E>(send: (options: Options) => Effect.Effect<void, E>) =>
    (options: Options): Effect.Effect<void, E> => {
      const { message } = options
      const { requestId } = message.envelope
      if (message.envelope._tag === "Interrupt") open.delete(requestId)
      if (message._tag !== "OutgoingRequest" || !needsItsReader(message)) return send(options)
      const respond: typeof message.respond = (reply) => {
        if (reply._tag === "WithExit") open.delete(requestId)
        return message.respond(reply)
      }
      return Effect.suspend(() => {
        open.add(requestId)
        return send({ ...options, message: withRespond(message, respond) })
      }).pipe(
        Effect.onExit((exit) =>
          Exit.hasInterrupts(exit) && open.has(requestId)
            ? cancelSoon(message)
            : Effect.sync(() => open.delete(requestId))
        )
      )
    }

  return {
    storage: (base) => ({
      // A `Sharding` that stops saves the request itself, and then interrupts the caller.
      saveRequest: (request, ...rest) =>
        Effect.flatMap(
          withSharding(({ isShutdown }) => isShutdown),
          (isShutdown) =>
            isShutdown && needsItsReader(request)
              ? Effect.succeed(SaveResult.Success())
              : base.saveRequest(request, ...rest)
        )
    }),
    runners: (base) => ({ notify: watched(base.notify), notifyLocal: watched(base.notifyLocal) })
  }
}
