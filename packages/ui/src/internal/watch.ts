import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import * as ScopedRef from "effect/ScopedRef"
import { logged, type Queried, query, type QueryOptions } from "./query.ts"

/**
 * Queries the cluster while the scope is open, and starts afresh whenever this process has been paused. Every timeout has
 * expired by then, and every report is old, so nothing from before the pause says anything about the nodes.
 * Returns a function that returns the current queries.
 */
export const watch = Effect.fnUntraced(function* (
  options: QueryOptions
): Effect.fn.Return<() => Queried, never, Scope.Scope> {
  const current = yield* ScopedRef.fromAcquire(query(options))
  const queried = () => ScopedRef.getUnsafe(current)
  const restart = Effect.gen(function* () {
    yield* queried().untilPaused
    yield* ScopedRef.set(current, query(options))
    options.onUpdate(queried().everything())
  })
  yield* Effect.forkScoped(logged(Effect.forever(restart)))
  return queried
})
