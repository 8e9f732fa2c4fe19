import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { LocalNode } from "../../nodes/LocalNode.ts"
import { finishReading } from "./nodeHandle.ts"
import { ConsumerOwner } from "./channel/intakes.ts"

/** The node of each service for a channel or for topics. A `layerHandler` only requires that service, and not the cluster. */
const nodes = new WeakMap<object, LocalNode>()

/** Records the node of a service, and returns that service. */
export const belongingTo = <Service extends object>(self: LocalNode, service: Service): Service => {
  nodes.set(service, self)
  return service
}

/** Runs the loop of a `layerHandler` until the scope closes. It then gets the time to finish its messages first. */
export const forkReader = <R>(
  service: object,
  read: Effect.Effect<void, never, R>
): Effect.Effect<void, never, R | Scope.Scope> =>
  Effect.gen(function* () {
    const owner = {}
    const self = nodes.get(service)
    yield* Effect.forkScoped(Effect.provideService(read, ConsumerOwner, owner), { startImmediately: true })
    if (self !== undefined) yield* Effect.addFinalizer(() => finishReading(self, owner))
  })
