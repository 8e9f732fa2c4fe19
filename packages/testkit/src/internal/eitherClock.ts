import { type ShutdownTimers, timersOfClock } from "@gc/core/unstable/Node"
import type * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"

/** The longest delay of Node's timers, in milliseconds, which no test outlasts. */
const maxDelay = 2 ** 31 - 1

const sleepInRealTime = (millis: number): Effect.Effect<void> =>
  Effect.callback<void>((resume) => {
    const timer = setTimeout(() => resume(Effect.void), Math.min(millis, maxDelay))
    return Effect.sync(() => clearTimeout(timer))
  })

/**
 * Returns timers that follow the node's clock or real time, whichever has advanced further. A test clock stands still while the test
 * closes its scope, so a server or a reader in that scope would otherwise wait for ever.
 */
export const timersOfEitherClock = (clock: Clock.Clock): ShutdownTimers => {
  const virtual = timersOfClock(clock)
  return {
    sleep: (millis) => Effect.raceFirst(virtual.sleep(millis), Effect.interruptible(sleepInRealTime(millis))),
    stopwatch: () => {
      const elapsed = virtual.stopwatch()
      const began = performance.now()
      return () => Math.max(elapsed(), performance.now() - began)
    }
  }
}
