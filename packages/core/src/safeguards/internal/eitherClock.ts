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

/** Returns a function that tells how many milliseconds have passed, by whichever of those two clocks has advanced further. */
export const stopwatch = (clock: Clock.Clock): (() => number) => {
  const began = clock.monotonicTimeNanosUnsafe()
  const reallyBegan = performance.now()
  return () => Math.max(Number(clock.monotonicTimeNanosUnsafe() - began) / 1e6, performance.now() - reallyBegan)
}
