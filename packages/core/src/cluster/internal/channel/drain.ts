import * as Effect from "effect/Effect"
import type { Service } from "../../Cluster.ts"
import { handles } from "../nodeHandle.ts"

/** Calls `onSent` once none of a sender's messages is waiting for a link. */
export type WhenSent = (onSent: () => void) => void

/**
 * Gives a sender whose messages the app can't await up to `drainTimeout` when the node leaves. The LEAVE frame would
 * otherwise overtake what flow control is holding back. Run the returned effect if the sender ends before the node.
 */
export const drainOnLeave = ({ self }: Service, whenSent: WhenSent): Effect.Effect<void> => {
  const handle = handles.get(self)
  if (handle === undefined) return Effect.void
  const drain: Effect.Effect<void> = Effect.callback<void>((resume) => {
    handle.beforeLeave.delete(drain)
    // This is real time, because a test's virtual clock doesn't advance while the test closes its scope.
    const timer = setTimeout(() => resume(Effect.void), handle.drainTimeout)
    whenSent(() => {
      clearTimeout(timer)
      resume(Effect.void)
    })
  })
  handle.beforeLeave.add(drain)
  return drain
}
