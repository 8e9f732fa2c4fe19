import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { NodeHandle } from "./nodeHandle.ts"
import { ConsumerOwner } from "./channel/intakes.ts"

/** The key under which a channel or a set of topics has its node. A `layerHandler` only requires that service, and not the cluster. */
const ownNode = Symbol("node")

/** Records the node of a service, and returns that service. */
export const belongingTo = <Service extends object>(handle: NodeHandle, service: Service): Service =>
  Object.defineProperty(service, ownNode, { value: handle })

/** Runs the loop of a `layerHandler` until the scope closes. It then gets the time to finish its messages first. */
export const forkReader = <R>(
  service: object,
  read: Effect.Effect<void, never, R>
): Effect.Effect<void, never, R | Scope.Scope> =>
  Effect.gen(function* () {
    const owner = {}
    // A test may provide a service of its own, which has no node.
    const handle = (service as { readonly [ownNode]?: NodeHandle })[ownNode]
    yield* Effect.forkScoped(Effect.provideService(read, ConsumerOwner, owner), { startImmediately: true })
    if (handle === undefined) return
    handle.shutdown.startReaders(owner)
    yield* Effect.addFinalizer(() => handle.shutdown.finishReaders(owner))
  })
