/**
 * Advances a test clock in steps while an effect runs.
 *
 * Each step takes a few turns of the event loop, in which promises and fibers that have yielded can continue. Nothing
 * happens in most steps, though, and those cost three times as much as the work of idle nodes. They are therefore merged
 * while the effect itself sleeps and the process has nothing else to do. An effect that waits for anything else gets
 * every step, because it may be waiting for real I/O.
 */
import * as Clock from "effect/Clock"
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

/** Whether no task is waiting for the next turn of the event loop. It is false on a runtime that doesn't list such tasks. */
const isProcessIdle = (): boolean => {
  const probe = setImmediate(() => {})
  const tasks = globalThis.process?.getActiveResourcesInfo?.().filter((name) => name === "Immediate")
  clearImmediate(probe)
  return tasks?.length === 1
}

/** Returns when the next timer fires. Before Effect 4.1.2, a test clock doesn't tell, so the result is the distant past. */
const nextTimerAt = (clock: Partial<TestClock.TestClock>): number => clock.stateUnsafe?.().sleeps[0]?.[0] ?? -Infinity

/** Returns a function that runs an effect, and meanwhile advances the clock if it is a test clock. */
export const advancing = (
  given: Clock.Clock
): (<A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.Effect<A, E, R>) => {
  if (!("adjust" in given)) return (effect) => effect
  const clock = given as TestClock.TestClock
  // The semaphore keeps concurrent runs from adjusting the clock at the same time.
  const semaphore = Semaphore.makeUnsafe(1)
  const advance = semaphore.withPermit(clock.adjust(step))
  const sleepers = new Set<Fiber.Fiber<unknown, unknown>>()
  const watched: TestClock.TestClock = {
    ...clock,
    sleep: (duration) =>
      Effect.withFiber((fiber) => {
        sleepers.add(fiber)
        return Effect.ensuring(
          clock.sleep(duration),
          Effect.sync(() => sleepers.delete(fiber))
        )
      })
  }
  let runs = 0

  const run = Effect.fnUntraced(function* <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.fn.Return<A, E, R> {
    const fiber = yield* Effect.forkChild(
      Effect.updateService(effect, Clock.Clock, (current) => (current === clock ? watched : current)),
      { startImmediately: true }
    )
    const until = clock.currentTimeMillisUnsafe() + timeout
    let wasIdle = false
    while (fiber.pollUnsafe() === undefined) {
      const now = clock.currentTimeMillisUnsafe()
      if (now >= until) return yield* Effect.die(new Error(stuck))
      const steps =
        runs === 1 && sleepers.has(fiber) ? Math.ceil((Math.min(nextTimerAt(clock), until) - now) / step) : 1
      // Promises that have just been resolved are not listed as tasks, so one empty step comes first.
      const merges: boolean = wasIdle && steps > 1 && isProcessIdle()
      wasIdle = steps > 1 && !merges
      yield* merges ? semaphore.withPermit(clock.adjust(steps * step)) : advance
    }
    return yield* Fiber.join(fiber)
  })

  return (effect) =>
    Effect.acquireUseRelease(
      Effect.sync(() => runs++),
      () => run(effect),
      () => Effect.sync(() => runs--)
    )
}
