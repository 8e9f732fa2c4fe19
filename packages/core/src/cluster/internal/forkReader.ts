import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { NodeHandle } from "./nodeHandle.ts"
import { ConsumerOwner } from "./channel/intakes.ts"

/** The node of each service for a channel or for topics. A `layerHandler` only requires that service, and not the cluster. */
const nodes = new WeakMap<object, NodeHandle>()

/** Records the node of a service, and returns that service. */
export const belongingTo = <Service extends object>(handle: NodeHandle, service: Service): Service => {
  nodes.set(service, handle)
  return service
}

/** Runs the loop of a `layerHandler` until the scope closes. It then gets the time to finish its messages first. */
export const forkReader = <R>(
  service: object,
  read: Effect.Effect<void, never, R>
): Effect.Effect<void, never, R | Scope.Scope> =>
  Effect.gen(function* () {
    const owner = {}
    const handle = nodes.get(service)
    yield* Effect.forkScoped(Effect.provideService(read, ConsumerOwner, owner), { startImmediately: true })
    if (handle === undefined) return
    handle.shutdown.startReaders(owner)
    yield* Effect.addFinalizer(() => handle.shutdown.finishReaders(owner))
  })
