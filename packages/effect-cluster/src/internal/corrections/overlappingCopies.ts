/**
 * Effect lets two copies of an entity exist on one node, so that one of them can save its old state over that of the other.
 *
 * - It starts an idle entity again while the finalizers of the old copy are still running. The new setup now waits for them.
 * - It keeps the finalizers of a failed setup, and runs them after those of the setup that succeeded. They now run at once.
 */
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import * as Scope from "effect/Scope"
import { type Correction, keyOf, withSetups } from "./correction.ts"

export const overlappingCopies: Correction = () => {
  /** A latch for each entity that has a copy on this node. It opens once the last finalizer of that copy has run. */
  const copies = new Map<string, Latch.Latch>()

  /** Waits until the entity has no copy, and counts `scope` as its copy until that has closed. */
  const takeTurn = (key: string, scope: Scope.Scope): Effect.Effect<void> =>
    Effect.uninterruptibleMask((restore) => {
      const previous = copies.get(key)
      if (previous !== undefined) return restore(Effect.andThen(previous.await, takeTurn(key, scope)))
      const ended = Latch.makeUnsafe()
      copies.set(key, ended)
      const forget = Effect.sync(() => copies.delete(key))
      return Scope.addFinalizer(scope, Effect.andThen(forget, ended.open))
    })

  return {
    sharding: (base) => ({
      registerEntity: withSetups(base, (setup, address, parent) => {
        const scope = Scope.forkUnsafe(parent)
        return takeTurn(keyOf(address), scope).pipe(
          Effect.andThen(Effect.provideService(setup, Scope.Scope, scope)),
          // With `onError`, a node that stops during these finalizers would pass the failure on to the waiting callers.
          Effect.tapCause((cause) => Effect.uninterruptible(Scope.close(scope, Exit.failCause(cause))))
        )
      })
    })
  }
}
