/** Keeps track of which entities on a node can take a message without waiting for their own code. */
import { printable } from "@gc/core/unstable/Safeguards"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import * as Scope from "effect/Scope"
import * as Stream from "effect/Stream"
import { innermost } from "../checks/innermost.ts"
import { isFatal, keyOf, type Sharding, withSetups } from "./correction.ts"

export interface EntityState {
  readonly address: EntityAddress
  /** The scope of its handlers. */
  readonly scope: Scope.Scope
  phase: "starting" | "ready" | "restarting"
  /** The last failure of its setup, or the defect that makes it restart. */
  cause?: Cause.Cause<unknown>
}

export const isReady = (state: EntityState | undefined): boolean =>
  state?.phase === "ready" && state.scope.state._tag !== "Closed"

type Handler = (request: unknown, options: unknown) => object

/** Wraps a handler so that `state` shows a defect before Effect begins the restart, which it doesn't announce. */
const watched = (handler: Handler, { middlewares }: Rpc.AnyWithProps, state: EntityState): Handler => {
  const note = (cause: Cause.Cause<unknown>): void => {
    if (isFatal(cause)) Object.assign(state, { phase: "restarting", cause })
  }
  /**
   * A middleware can still recover from the defect, so this waits for the exit of the whole request. That ends both its fiber
   * and its scope, and a middleware may have replaced one of those, for example with `Effect.timeout` or `Effect.scoped`.
   */
  const noteLater = Effect.withFiber((fiber) =>
    Effect.addFinalizer((closed) =>
      Effect.sync(() => {
        if (closed._tag === "Success" || !isFatal(closed.cause)) return
        fiber.addObserver((exit) => exit._tag === "Failure" && note(exit.cause))
      })
    )
  )
  const onFailure = (cause: Cause.Cause<unknown>): Effect.Effect<void, never, Scope.Scope> =>
    middlewares.size > 0 && isFatal(cause) ? noteLater : Effect.sync(() => note(cause))
  const watch = (result: object): object =>
    Effect.isEffect(result)
      ? Effect.tapCause(result as Effect.Effect<unknown>, onFailure)
      : Stream.isStream(result)
        ? Stream.tapCause(result, onFailure)
        : result
  return (request, options) => {
    try {
      return Rpc.wrapMap(handler(request, options), watch)
    } catch (defect) {
      return watch(Effect.die(defect))
    }
  }
}

const allWatched = <Handlers>(handlers: Handlers, rpcs: ReadonlyMap<string, Rpc.Any>, state: EntityState): Handlers => {
  const all = handlers as Record<string, Handler>
  const entries = Array.from(rpcs, ([tag, rpc]) => [tag, watched(all[tag]!, rpc as Rpc.AnyWithProps, state)])
  return Object.fromEntries(entries)
}

/** An entity only keeps trying to start for as long as a call waits, which may be too short for any other warning. */
const failureWarning = ({ entityId, entityType }: EntityAddress, cause: Cause.Cause<unknown>): string =>
  `the setup of ${entityType} ${JSON.stringify(entityId)} has failed (${innermost(Cause.squash(cause))}); ` +
  "it will run again for the entity's next call"

/** Wraps `registerEntity`, so that it keeps `states` up to date, and runs `onReady` after each setup that succeeds. */
export const withStates =
  (
    base: Sharding,
    states: Map<string, EntityState>,
    onReady: (key: string) => Effect.Effect<void>
  ): Sharding["registerEntity"] =>
  (entity, build, options) => {
    const register = withSetups(base, (setup, address, scope) => {
      const key = keyOf(address)
      const known = states.get(key)
      const state: EntityState = known?.scope === scope ? known : { address, scope, phase: "starting" }
      states.set(key, state)
      const forget = Effect.suspend(() => {
        if (states.get(key) === state) states.delete(key)
        const { cause, phase } = state
        return phase === "starting" && cause !== undefined
          ? Effect.logWarning(printable(failureWarning(address, cause)))
          : Effect.void
      })
      return Effect.andThen(state === known ? Effect.void : Scope.addFinalizer(scope, forget), setup).pipe(
        Effect.tapCause((cause) => Effect.sync(() => (state.cause = cause))),
        Effect.flatMap((handlers) => {
          state.phase = "ready"
          delete state.cause
          const canRestart = options?.disableFatalDefects !== true
          return Effect.as(onReady(key), canRestart ? allWatched(handlers, entity.protocol.requests, state) : handlers)
        })
      )
    })
    return register(entity, build, options)
  }
