import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Scope from "effect/Scope"
import type { Service } from "../service.ts"
import type { ClusterError } from "../../../errors/ClusterError.ts"
import { Advice, explainPort, rememberNode } from "./joinedTwice.ts"
import { logSafely } from "../../../safeguards/internal/logLines.ts"

/** The seconds that the discoveries and transports of a configuration have to close, after the node has left. */
const closeTimeout = 5

const abandoned = `a discovery or a transport has not closed within ${closeTimeout} s, so the node is no longer waiting for it`

/** Starts the node of an app, with the safeguards that every `Cluster` layer and `join()` share. */
export const ownNode = Effect.fnUntraced(function* <E, R>(
  joining: Effect.Effect<Service, E, R>
): Effect.fn.Return<Service, E | ClusterError, Exclude<R, Scope.Scope> | Scope.Scope> {
  const { fix } = yield* Advice
  const scope = Scope.makeUnsafe()
  yield* Effect.addFinalizer((exit) =>
    Effect.flatMap(Effect.forkDetach(Scope.close(scope, exit), { startImmediately: true }), (closing) =>
      Effect.timeoutOrElse(Effect.interruptible(Fiber.join(closing)), {
        duration: closeTimeout * 1_000,
        orElse: () => logSafely("Warn", abandoned)
      })
    )
  )
  const cluster = yield* Effect.mapError(Scope.provide(joining, scope), (error) => explainPort(error, fix))
  // This finalizer runs first, outside `closeTimeout`, because leaving has its own timeout, which may be longer.
  yield* Effect.addFinalizer(() => cluster.leave)
  yield* rememberNode(cluster.unstableInternals())
  return cluster
})
