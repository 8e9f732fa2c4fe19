/**
 * Effect lets two copies of an entity exist on one node, so that one of them can save its old state over that of the other.
 *
 * - It starts an idle entity again while the finalizers of the old copy are still running. The new setup now waits for them.
 * - It keeps the finalizers of a failed setup, and runs them after those of the setup that succeeded. They now run at once.
 *
 * A finalizer that calls an entity may itself be waiting for the new copy, possibly through other entities and nodes. We can't
 * follow that chain, so the wait for such a finalizer has a limit.
 */
import { CurrentAddress } from "effect/cluster/Entity"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Latch from "effect/Latch"
import * as Scope from "effect/Scope"
import { type Correction, keyOf, type Outgoing, withSetups } from "./correction.ts"

/** How long a new copy waits for a finalizer that has called an entity. That is enough for a call whose shard is moving. */
const maxWait = "15 seconds"

/** An entity on this node, from the start of its setup to the end of its last finalizer. */
interface Copy {
  readonly scope: Scope.Scope
  readonly ended: Latch.Latch
  /** Opens when one of its finalizers calls an entity. */
  readonly calling: Latch.Latch
}

const overlapWarning = ({ entityId, entityType }: EntityAddress): string =>
  `starting ${entityType} ${JSON.stringify(entityId)} again, although a finalizer of its previous copy is still running after ${maxWait}; that finalizer has called an entity, and may be waiting for this one, so persist such calls and send them with discard`

export const overlappingCopies: Correction = () => {
  const copies = new Map<string, Copy>()

  const forget = (key: string, copy: Copy): Effect.Effect<unknown> =>
    Effect.sync(() => copies.get(key) === copy && copies.delete(key))

  const waitFor = (copy: Copy, address: EntityAddress): Effect.Effect<unknown> =>
    copy.calling.await.pipe(
      Effect.andThen(Effect.sleep(maxWait)),
      Effect.andThen(Effect.logWarning(overlapWarning(address))),
      Effect.andThen(forget(keyOf(address), copy)),
      Effect.raceFirst(copy.ended.await)
    )

  /** Waits until the entity has no copy, and counts `scope` as its copy until that has closed. */
  const takeTurn = (address: EntityAddress, scope: Scope.Scope): Effect.Effect<void> =>
    Effect.uninterruptibleMask((restore) => {
      const key = keyOf(address)
      const previous = copies.get(key)
      if (previous !== undefined) return restore(Effect.andThen(waitFor(previous, address), takeTurn(address, scope)))
      const copy: Copy = { scope, ended: Latch.makeUnsafe(), calling: Latch.makeUnsafe() }
      copies.set(key, copy)
      return Scope.addFinalizer(scope, Effect.andThen(forget(key, copy), copy.ended.open))
    })

  /** Notes whether a message comes from a finalizer, and returns the options unchanged. */
  const noted = <Options extends { readonly message: Outgoing }>(options: Options): Options => {
    const { message } = options
    const caller = message._tag === "OutgoingRequest" && Context.getOrUndefined(message.context, CurrentAddress)
    const copy = caller ? copies.get(keyOf(caller)) : undefined
    if (copy?.scope.state._tag === "Closed") copy.calling.openUnsafe()
    return options
  }

  return {
    runners: (base) => ({
      send: (options) => base.send(noted(options)),
      sendLocal: (options) => base.sendLocal(noted(options)),
      notify: (options) => base.notify(noted(options)),
      notifyLocal: (options) => base.notifyLocal(noted(options))
    }),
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
