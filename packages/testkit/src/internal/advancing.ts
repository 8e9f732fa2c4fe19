import type * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Semaphore from "effect/Semaphore"
import type * as TestClock from "effect/testing/TestClock"

/** How many virtual milliseconds the clock advances at a time. */
const step = 10

/** The virtual milliseconds after which an effect counts as stuck. */
const timeout = 600_000

const stuck =
  "the effect is still running after 10 virtual minutes; check what it is waiting for, or use TestClock.adjust"

/** Returns a function that runs an effect, and meanwhile advances the clock if it is a test clock. */
export const advancing = (
  clock: Clock.Clock
): (<A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, R>) => {
  if (!("adjust" in clock)) return (effect) => effect
  // The semaphore keeps concurrent runs from adjusting the clock at the same time.
  const advance = Semaphore.makeUnsafe(1).withPermit((clock as TestClock.TestClock).adjust(step))
  return Effect.fnUntraced(function* (effect) {
    const fiber = yield* Effect.forkChild(effect, { startImmediately: true })
    const until = clock.currentTimeMillisUnsafe() + timeout
    while (fiber.pollUnsafe() === undefined) {
      if (clock.currentTimeMillisUnsafe() >= until) return yield* Effect.die(new Error(stuck))
      yield* advance
    }
    return yield* Fiber.join(fiber)
  })
}
