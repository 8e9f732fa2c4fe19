/**
 * An entity handles one call at a time, so a handler that calls its own entity waits for ever, and so do entities that call each other.
 * This finds such a circle, and fails its newest call. A call that only waits behind a backlog is left alone, however long that takes.
 *
 * Each node knows which calls its running handlers are waiting for. Once a call is old, its node sends a probe to the called entity. The
 * probe follows the calls of the handler that keeps that request from being answered, and so on. If it comes back to the call that has
 * sent it, there is a circle. A probe only follows older calls, so exactly one call of each circle gets its own probe back.
 *
 * A probe is an acknowledgement with a special ID, which a node without this correction ignores.
 *
 * A handler may only have forked a call, so a probe doesn't follow that call while the handler is busy with something else.
 * Circles through a workflow, or through an entity with a higher `concurrency` that is full, aren't found.
 */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { printable } from "@gc/core/unstable/Safeguards"
import { AlreadyProcessingMessage } from "effect/cluster/ClusterError"
import { isUninterruptibleForClient } from "effect/cluster/ClusterSchema"
import { AckChunk, Interrupt, type Request } from "effect/cluster/Envelope"
import { OutgoingEnvelope } from "effect/cluster/Message"
import { Snowflake } from "effect/cluster/Snowflake"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Rpc from "effect/rpc/Rpc"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { discardOf } from "./abandonedCalls.ts"
import {
  type Correction,
  endCall,
  type Incoming,
  keyOf,
  type Outgoing,
  type OutgoingRequest,
  withNotifications,
  withSetups
} from "./correction.ts"
import { type AnyFiber, makeFiberWaits } from "./fiberWaits.ts"
import { isWorkflow } from "./workflowRuns.ts"

/** For how many milliseconds a call waits before its first probe, and between two probes. */
const patience = 25_000
const probeInterval = 5_000

/** For how many of those intervals a handler has to wait for something unknown, before that may be one of its calls. */
const minChecks = 3

/** No real acknowledgement has this ID. In a probe, `replyId` names the call that has sent it. */
const probeId = Snowflake(1n)
const ProbeRpc = Rpc.make("gc/Probe")

/** A handler that is running. */
interface Handling {
  readonly requestId: Snowflake
  /** Whether the entity's other calls wait for it. */
  readonly isExclusive: boolean
  readonly calls: Set<Call>
  /** The handler's fiber, while it runs. */
  fiber: AnyFiber | undefined
  isOver: boolean
}

/** A call that a handler is waiting for. */
interface Call {
  readonly message: OutgoingRequest
  readonly handling: Handling
  /** The fiber that has first sent it. */
  readonly sender: AnyFiber | undefined
  /** Whether it is being failed. */
  isDoomed?: boolean
  /** When a check first saw it. */
  seenAt?: number
  /** The calls whose probes it has passed on since the last check. */
  passedOn?: Set<Snowflake> | undefined
}

const CurrentHandling = Context.Reference<Handling | undefined>("@gc/effect-cluster/CurrentHandling", {
  defaultValue: () => undefined
})

type Handler = (request: Request.Any, options: unknown) => object

/** Of the errors in the type of Effect's clients, this is the one that says that the handler may still run. */
const circleError = ({ envelope: { address, requestId, tag } }: OutgoingRequest): AlreadyProcessingMessage => {
  const message = printable(
    `the call ${tag} to ${address.entityType} ${JSON.stringify(address.entityId)} can never be answered, because that entity is ` +
      "waiting for the handler that has made it; send it with { discard: true }, or return that handler with Rpc.fork"
  )
  return Object.defineProperty(new AlreadyProcessingMessage({ address, envelopeId: requestId }), "message", {
    value: message
  })
}

export const circularCalls: Correction = ({ context, scope, withSharding }) => {
  /** The running handlers of each entity, by its key. */
  const entities = new Map<string, Set<Handling>>()
  const calls = new Map<Snowflake, Call>()
  const known = new WeakMap<OutgoingRequest, Call>()
  const waits = makeFiberWaits((fiber) => fiber.getRef(CurrentHandling) !== undefined, minChecks)
  const fork = (work: Effect.Effect<unknown, unknown>): void =>
    void Fiber.runIn(Effect.runForkWith(context)(Effect.ignoreCause(work)), scope)

  const forget = (requestId: Snowflake): void => {
    const call = calls.get(requestId)
    if (call === undefined) return
    calls.delete(requestId)
    call.handling.calls.delete(call)
  }

  const send = (envelope: AckChunk | Interrupt, rpc: Rpc.AnyWithProps): Effect.Effect<unknown, unknown> =>
    withSharding(({ sendOutgoing }) =>
      Effect.timeout(sendOutgoing(new OutgoingEnvelope({ envelope, rpc }), false), probeInterval)
    )

  const probe = ({ message: { envelope } }: Call, origin: Snowflake): void => {
    const { address, requestId } = envelope
    fork(send(new AckChunk({ id: probeId, address, requestId, replyId: origin }), ProbeRpc))
  }

  /** Cancels the call first, or it would be handled as soon as its caller has failed. */
  const fail = Effect.fnUntraced(function* (call: Call) {
    const { message } = call
    const { address, requestId } = message.envelope
    call.isDoomed = true
    if (!isUninterruptibleForClient(message.annotations)) {
      const id = yield* withSharding(({ getSnowflake }) => getSnowflake)
      yield* Effect.ignoreCause(send(new Interrupt({ id, address, requestId }), message.rpc))
    }
    yield* endCall(message, Exit.fail(circleError(message)))
  })

  const follow = ({ address, replyId: origin, requestId }: AckChunk): void => {
    const running = [...(entities.get(keyOf(address)) ?? [])]
    const blocker = running.find((each) => each.requestId === requestId) ?? running.find((each) => each.isExclusive)
    if (blocker?.fiber === undefined) return
    for (const call of blocker.calls) {
      if (!waits.mayWaitFor(blocker.fiber, call.sender)) continue
      const id = call.message.envelope.requestId
      if (id === origin) {
        forget(id)
        fork(fail(call))
      } else if (id < origin && call.passedOn?.has(origin) !== true) {
        call.passedOn = (call.passedOn ?? new Set<Snowflake>()).add(origin)
        probe(call, origin)
      }
    }
  }

  const receive = <E>({ envelope }: Incoming | Outgoing, pass: () => Effect.Effect<void, E>): Effect.Effect<void, E> =>
    envelope._tag === "AckChunk" && envelope.id === probeId ? Effect.sync(() => follow(envelope)) : pass()

  const check = Effect.map(monotonicMillis, (now) => {
    waits.tick()
    for (const [id, call] of calls) {
      call.passedOn = undefined
      if (now - (call.seenAt ??= now) >= patience) probe(call, id)
    }
  })
  fork(Effect.forever(Effect.delay(check, probeInterval)))

  const watchReplies = (message: OutgoingRequest, handling: Handling): Call => {
    const call: Call = { message, handling, sender: Fiber.getCurrent() }
    const { respond } = message
    const watchedRespond: typeof respond = (reply) => {
      if (reply._tag === "Chunk") return respond(reply)
      forget(reply.requestId)
      // The reply to the cancellation would interrupt the caller.
      return call.isDoomed === true && Exit.hasInterrupts(reply.exit) ? Effect.void : respond(reply)
    }
    Object.assign(message, { respond: watchedRespond })
    known.set(message, call)
    return call
  }

  /**
   * Records an attempt to send a call of a running handler, until it fails or has its last reply. A call keeps its message for all
   * attempts, and other corrections recognise it by that, so its `respond` is replaced in place.
   */
  const watched = <E>(message: Outgoing, attempt: () => Effect.Effect<void, E>): Effect.Effect<void, E> => {
    const { requestId } = message.envelope
    if (message.envelope._tag === "Interrupt") forget(requestId)
    if (message._tag !== "OutgoingRequest") return attempt()
    const handling = Context.get(message.context, CurrentHandling)
    if (handling === undefined || handling.isOver || discardOf(message) !== undefined) return attempt()
    const call = known.get(message) ?? watchReplies(message, handling)
    calls.set(requestId, call)
    handling.calls.add(call)
    return Effect.onError(attempt(), () => Effect.sync(() => forget(requestId)))
  }

  const watchedHandler =
    (handler: Handler, running: Set<Handling>, isSerial: boolean): Handler =>
    (request, options) => {
      const result = handler(request, options)
      const isExclusive = isSerial && !(Rpc.isWrapper(result) && result.fork)
      const handling: Handling = {
        requestId: request.requestId,
        isExclusive,
        calls: new Set(),
        fiber: undefined,
        isOver: false
      }
      const begin = Effect.sync(() => {
        handling.fiber = Fiber.getCurrent()
        running.add(handling)
      })
      const end = Effect.sync(() => {
        handling.isOver = true
        handling.fiber = undefined
        running.delete(handling)
        for (const { message } of handling.calls) forget(message.envelope.requestId)
      })
      return Rpc.wrapMap(result, (work: object): object =>
        Effect.isEffect(work)
          ? Effect.ensuring(Effect.andThen(begin, Effect.provideService(work, CurrentHandling, handling)), end)
          : Stream.provideService(work as Stream.Stream<unknown>, CurrentHandling, handling).pipe(
              Stream.onStart(begin),
              Stream.ensuring(end)
            )
      )
    }

  return {
    sharding: (base) => ({
      registerEntity: (entity, build, options) => {
        if (isWorkflow(entity)) return base.registerEntity(entity, build, options)
        const isSerial = (options?.concurrency ?? 1) === 1
        const register = withSetups(base, (setup, address, handlersScope) =>
          Effect.flatMap(setup, (handlers) => {
            const key = keyOf(address)
            const running = new Set<Handling>()
            entities.set(key, running)
            const all = handlers as Record<string, Handler>
            const entries = Array.from(entity.protocol.requests.keys(), (tag) => [
              tag,
              watchedHandler(all[tag]!, running, isSerial)
            ])
            const leave = Effect.sync(() => entities.get(key) === running && entities.delete(key))
            return Effect.as(Scope.addFinalizer(handlersScope, leave), Object.fromEntries(entries) as typeof handlers)
          })
        )
        return waits.superviseForks(register(entity, build, options))
      },
      send: (message) => receive(message, () => base.send(message))
    }),
    runners: (base) => ({
      ...withNotifications(base, ({ discard, message }, attempt) => (discard ? attempt() : watched(message, attempt))),
      send: (options) => watched(options.message, () => base.send(options)),
      sendLocal: (options) => receive(options.message, () => watched(options.message, () => base.sendLocal(options)))
    })
  }
}
