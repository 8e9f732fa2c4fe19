import * as Effect from "effect/Effect"
import { timeoutWhileRunning } from "../../../safeguards/internal/whileRunning.ts"
import type { ShutdownSteps } from "../types/extension.ts"
import type { Shutdown } from "./shutdown.ts"

/** How long an extension may take for its last frames, in milliseconds. */
const goodbyeTimeout = 1_000

export interface JoinedSteps {
  readonly finish: Effect.Effect<void>
  readonly goodbye: Effect.Effect<void>
  readonly leave: () => void
}

/**
 * Adds the steps of an extension to a shutdown. An Effect app closes its layers before its node leaves, so the returned
 * steps can be run earlier. Either way, each runs once. `onLate` is told of a step that was cut off.
 */
export const joinWithSteps = (
  shutdown: Shutdown,
  steps: ShutdownSteps,
  onLate: (step: "finish" | "goodbye") => void
): JoinedSteps => {
  const once = (
    step: "finish" | "goodbye",
    limit: (work: Effect.Effect<void>) => Effect.Effect<void>
  ): Effect.Effect<void> => {
    const work = steps[step]
    if (work === undefined) return Effect.void
    const watched = Effect.onInterrupt(work, () => Effect.sync(() => onLate(step)))
    return Effect.runSync(Effect.cached(limit(watched)))
  }
  const finish = once("finish", (work) => shutdown.waitFor(work))
  const goodbye = once("goodbye", (work) => timeoutWhileRunning(work, goodbyeTimeout, shutdown.timers.sleep))
  return { finish, goodbye, leave: shutdown.join({ ...steps, finish, goodbye }) }
}
