/**
 * A child workflow wakes its parent with a `resume` message, whose handler can't be interrupted. That handler waits for the reply of
 * the parent's current run, and starts again for as long as the database fails. If Effect drops the run in the meantime, as it does
 * when it can't refresh its locks, the next attempt waits for ever. The node can then neither stop nor acquire any shard again.
 *
 * This makes the handler interruptible. Effect only interrupts it when it closes the parent's handlers, and then stores no reply
 * for the message, so the wake is repeated.
 */
import * as Effect from "effect/Effect"
import * as Rpc from "effect/rpc/Rpc"
import type { Correction } from "./correction.ts"
import { withWorkflowSetups } from "./workflowRuns.ts"

type Handler = (...given: ReadonlyArray<unknown>) => Rpc.WrapperOr<Effect.Effect<void>>

export const stuckWakes: Correction = () => ({
  sharding: (base) => {
    // A wake that has already reset the run does nothing when it is repeated, so the parent would wait for the next poll.
    const interruptible = (wake: Effect.Effect<void>): Effect.Effect<void> =>
      Effect.onInterrupt(Effect.interruptible(wake), () => base.pollStorage)
    return withWorkflowSetups(base, (setup) =>
      Effect.map(setup, (handlers) => {
        const { resume } = handlers as { readonly resume: Handler }
        const corrected: Handler = (...given) => Rpc.wrapMap(resume(...given), interruptible)
        return { ...handlers, resume: corrected }
      })
    )
  }
})
