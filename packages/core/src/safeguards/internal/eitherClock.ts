import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"

/**
 * Sleeps by the node's clock or in real time, whichever passes first. A test's virtual clock doesn't advance while the test
 * closes its scope.
 */
export const sleepByEitherClock = (clock: Clock.Clock, millis: number): Effect.Effect<void> => {
  const realTime = Effect.callback<void>((resume) => {
    const timer = setTimeout(() => resume(Effect.void), millis)
    return Effect.sync(() => clearTimeout(timer))
  })
  return Effect.raceFirst(Effect.interruptible(clock.sleep(Duration.millis(millis))), Effect.interruptible(realTime))
}
