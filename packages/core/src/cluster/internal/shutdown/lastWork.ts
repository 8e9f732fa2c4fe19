/** Lets other packages do their last work when a node leaves. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Service } from "../service.ts"

/**
 * Runs the last work of a package once, when the node begins to leave or the scope closes. The node can still send then, and waits
 * for what remains of `drainTimeout`.
 */
export const beforeLeaving = Effect.fnUntraced(function* (
  cluster: Service,
  work: Effect.Effect<void>
): Effect.fn.Return<void, never, Scope.Scope> {
  const { shutdown } = cluster.unstableInternals()
  const finish = yield* Effect.cached(shutdown.waitFor(work))
  const remove = shutdown.join({ finish })
  yield* Effect.addFinalizer(() => Effect.map(finish, remove))
})
