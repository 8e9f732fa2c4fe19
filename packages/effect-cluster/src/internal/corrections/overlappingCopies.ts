/**
 * Effect lets two copies of an entity exist on one node, so that one of them can save its old state over that of the other.
 *
 * - It starts an idle entity again while the finalizers of the old copy are still running. The new setup now waits for them.
 * - It keeps the finalizers of a failed setup, and runs them after those of the setup that succeeded. They now run at once.
 *
 * A finalizer may itself be waiting for the new copy, through a call that passes other fibers, entities and nodes. We can't follow
 * that chain, so the wait has a limit.
 */
import { printable } from "@gc/core/unstable/Safeguards"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import * as Scope from "effect/Scope"
import { type Correction, keyOf, withSetups } from "./correction.ts"

/** How long a new copy waits for the old one. That is enough for a save that meets a moving shard or a short outage. */
const maxWait = "30 seconds"

const overlapWarning = ({ entityId, entityType }: EntityAddress): string =>
  `starting ${entityType} ${JSON.stringify(entityId)} again, although a finalizer of its previous copy is still running after ${maxWait} and may overwrite newer state; give that finalizer a timeout, and don't let it wait for a call that needs this entity`

export const overlappingCopies: Correction = () => {
  /** A latch for each entity that has a copy on this node. It opens once the last finalizer of that copy has run. */
  const copies = new Map<string, Latch.Latch>()

  const forget = (key: string, copy: Latch.Latch): Effect.Effect<unknown> =>
    Effect.sync(() => copies.get(key) === copy && copies.delete(key))

  const waitFor = (copy: Latch.Latch, address: EntityAddress): Effect.Effect<unknown> =>
    Effect.timeoutOrElse(copy.await, {
      duration: maxWait,
      orElse: () => Effect.andThen(Effect.logWarning(printable(overlapWarning(address))), forget(keyOf(address), copy))
    })

  /** Waits until the entity has no copy, and counts `scope` as its copy until that has closed. */
  const takeTurn = (address: EntityAddress, scope: Scope.Scope): Effect.Effect<void> =>
    Effect.uninterruptibleMask((restore) => {
      const key = keyOf(address)
      const previous = copies.get(key)
      if (previous !== undefined) return restore(Effect.andThen(waitFor(previous, address), takeTurn(address, scope)))
      const ended = Latch.makeUnsafe()
      copies.set(key, ended)
      return Scope.addFinalizer(scope, Effect.andThen(forget(key, ended), ended.open))
    })

  return {
    sharding: (base) => ({
      registerEntity: withSetups(base, (setup, address, parent) => {
        const scope = Scope.forkUnsafe(parent)
        return takeTurn(address, scope).pipe(
          Effect.andThen(Effect.provideService(setup, Scope.Scope, scope)),
          // With `onError`, a node that stops during these finalizers would pass the failure on to the waiting callers.
          Effect.tapCause((cause) => Effect.uninterruptible(Scope.close(scope, Exit.failCause(cause))))
        )
      })
    })
  }
}
