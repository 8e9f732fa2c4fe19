import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { FeatureNode } from "./extension/privateParts.ts"
import { ConsumerOwner } from "./channel/intakes.ts"

/** The key under which a channel or a set of topics has its node. A `layerHandler` only requires that service, and not the cluster. */
const ownNode = Symbol("node")

/** Records the node of a service, and returns that service. */
export const belongingTo = <Service extends object>(node: FeatureNode, service: Service): Service =>
  Object.defineProperty(service, ownNode, { value: node })

/** Runs the loop of a `layerHandler` until the scope closes. It then gets the time to finish its messages first. */
export const forkReader = <R>(
  service: object,
  read: Effect.Effect<void, never, R>
): Effect.Effect<void, never, R | Scope.Scope> =>
  Effect.gen(function* () {
    const owner = {}
    // A test may provide a service of its own, which has no node.
    const node = (service as { readonly [ownNode]?: FeatureNode })[ownNode]
    yield* Effect.forkScoped(Effect.provideService(read, ConsumerOwner, owner), { startImmediately: true })
    if (node === undefined) return
    node.shutdown.startReaders(owner)
    yield* Effect.addFinalizer(() => node.shutdown.finishReaders(owner))
  })
