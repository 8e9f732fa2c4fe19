/**
 * When a handler throws, Effect restarts its entity and repeats the call. One bug therefore empties the entity's memory, and its call never
 * ends. That suits a persisted message, whose defect would be stored as its result. This lets an ordinary call end with its defect instead.
 *
 * `disableFatalDefects` can only do that for a whole entity. The defect of an ordinary call therefore gets an interruption as a sentinel, because
 * Effect doesn't restart an entity for such a cause. `movedCalls.ts` sees every reply to an ordinary call, and removes the sentinel. An entity
 * that sets `disableFatalDefects` itself is left alone.
 *
 * A passing failure of the database isn't a bug, and still restarts the entity. Its write may have committed, so the setup has to load the
 * state again.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import { AlreadyLogged } from "@gc/rpc/unstable/Protocols"
import type * as Envelope from "effect/cluster/Envelope"
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Queue from "effect/Queue"
import * as Rpc from "effect/rpc/Rpc"
import * as RpcSchema from "effect/rpc/RpcSchema"
import { isSqlError } from "effect/sql/SqlError"
import * as Stream from "effect/Stream"
import { type AnyReply, type Correction, isFatal, isPersisted, type Sharding } from "./correction.ts"

type Request = Pick<Envelope.Request.Any, "address" | "tag">
type Handler = (request: Request, options: unknown) => object
type Middleware = (
  next: Effect.Effect<unknown>,
  options: { readonly rpc: Rpc.Any; readonly payload: Request }
) => Effect.Effect<unknown>

/** Returns the cause with which a failed call ends. */
type OnFailure = (request: Request, cause: Cause.Cause<never>) => Effect.Effect<never>

/** The interrupting fiber of the sentinel. No real fiber has this ID. */
const sentinelId = -1

const sentinel: Cause.Cause<never> = Cause.annotate(Cause.interrupt(sentinelId), Context.make(AlreadyLogged, true))

const isSentinel = (reason: Cause.Reason<unknown>): boolean =>
  Cause.isInterruptReason(reason) && reason.fiberId === sentinelId

/** Removes the sentinel from a reply that Effect has just created. */
export const removeSentinel = (reply: Extract<AnyReply, { _tag: "WithExit" }>): void => {
  if (Exit.isSuccess(reply.exit) || !reply.exit.cause.reasons.some(isSentinel)) return
  const reasons = reply.exit.cause.reasons.filter((reason) => !isSentinel(reason))
  Object.assign(reply, { exit: Exit.failCause(Cause.fromReasons(reasons)) })
}

const isOutage = (reason: Cause.Reason<unknown>): boolean =>
  Cause.isDieReason(reason) && isSqlError(reason.defect) && reason.defect.isRetryable

const makeOnFailure =
  ({ hasShardId }: Sharding): OnFailure =>
  ({ address, tag }, cause) => {
    if (!isFatal(cause) || cause.reasons.every(isOutage)) return Effect.failCause(cause)
    // The move may have caused the defect, because a stopping node can't call entities. An interrupted call goes to the next owner.
    if (!hasShardId(address.shardId)) return Effect.interrupt
    const text = `the call ${tag} to ${address.entityType} ${JSON.stringify(address.entityId)} has ended with a defect:`
    const result = Cause.combine(cause, sentinel)
    return Effect.andThen(Effect.logError(printable(text), cause), Effect.failCause(result))
  }

/** The handler of a stream can also return an effect with a queue. */
const toStream = (result: object): Stream.Stream<unknown> =>
  Effect.isEffect(result)
    ? Stream.unwrap(Effect.map(result as Effect.Effect<Queue.Dequeue<unknown, Cause.Done>>, Stream.fromQueue))
    : (result as Stream.Stream<unknown>)

const containedHandler = (handler: Handler, rpc: Rpc.AnyWithProps, onFailure: OnFailure): Handler => {
  const isStream = RpcSchema.isStreamSchema(rpc.successSchema)
  return (request, options) => {
    const contain = (result: object): object =>
      isStream
        ? Stream.catchCause(toStream(result), (cause) => Stream.fromEffect(onFailure(request, cause)))
        : Effect.catchCause(result as Effect.Effect<unknown>, (cause) => onFailure(request, cause))
    try {
      return Rpc.wrapMap(handler(request, options), contain)
    } catch (defect) {
      return onFailure(request, Cause.die(defect))
    }
  }
}

const containedMiddleware =
  (middleware: Middleware, onFailure: OnFailure): Middleware =>
  (next, options) =>
    isPersisted(options.rpc)
      ? middleware(next, options)
      : Effect.catchCause(
          Effect.suspend(() => middleware(next, options)),
          (cause) => onFailure(options.payload, cause)
        )

/** Replaces the middleware of some RPCs in the services with which their entity is registered. */
const withContainedMiddleware = <R>(
  services: Context.Context<R>,
  rpcs: ReadonlyArray<Rpc.AnyWithProps>,
  onFailure: OnFailure
): Context.Context<R> => {
  let result = services
  for (const key of new Set(rpcs.flatMap(({ middlewares }) => [...middlewares]))) {
    const middleware = Context.getOrUndefined(services, key) as Middleware | undefined
    if (middleware === undefined) continue
    result = Context.add(result, key, containedMiddleware(middleware, onFailure) as never)
  }
  return result
}

export const throwingCalls: Correction = () => ({
  sharding: (base) => ({
    registerEntity: (entity, setup, options) => {
      const rpcs = [...entity.protocol.requests.values()] as unknown as ReadonlyArray<Rpc.AnyWithProps>
      const ordinary = rpcs.filter((rpc) => !isPersisted(rpc))
      if (options?.disableFatalDefects !== undefined || ordinary.length === 0)
        return base.registerEntity(entity, setup, options)
      const onFailure = makeOnFailure(base)
      const contained = Effect.map(setup, (handlers) => {
        const all = handlers as unknown as Record<string, Handler>
        const entries = rpcs.map((rpc) => {
          const handler = all[rpc._tag]!
          return [rpc._tag, isPersisted(rpc) ? handler : containedHandler(handler, rpc, onFailure)]
        })
        return Object.fromEntries(entries) as typeof handlers
      })
      const register = base.registerEntity(entity, contained, options)
      return Effect.updateContext(register, (services: Context.Context<Effect.Services<typeof register>>) =>
        withContainedMiddleware(services, ordinary, onFailure)
      )
    }
  })
})
