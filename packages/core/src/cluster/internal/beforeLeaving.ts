import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { timeoutWhileRunning } from "../../safeguards/internal/whileRunning.ts"
import type { Service } from "../Cluster.ts"
import { timeLeft } from "./node/drain.ts"

/**
 * Runs the last work of a package once, when the node begins to leave or the scope closes. The node can still send then, and waits
 * for what remains of `drainTimeout`.
 */
export const beforeLeaving = Effect.fnUntraced(function* (
  cluster: Service,
  work: Effect.Effect<void>
): Effect.fn.Return<void, never, Scope.Scope> {
  const handle = cluster.unstableHandle()
  const finish = yield* Effect.cached(
    Effect.suspend(() => timeoutWhileRunning(work, timeLeft(handle.drainTimeout, handle.drainedFor)))
  )
  handle.beforeLeave.add(finish)
  yield* Effect.addFinalizer(() => Effect.map(finish, () => handle.beforeLeave.delete(finish)))
})
