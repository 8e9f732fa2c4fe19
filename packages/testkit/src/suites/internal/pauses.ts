/** Keeps the result of a check independent of pauses of the process, which are common on shared and virtual machines. */
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"

/**
 * Timeouts are counted in sleeps of this many milliseconds, so that a pause of the process only
 * uses up one of them.
 */
const step = 100

/**
 * Waits until the process has run for this number of milliseconds. A pause counts as one step, however long it is. A single timer would
 * fire immediately after a pause, before the process has read what arrived in the meantime.
 */
export const sleepWhileRunning = (millis: number): Effect.Effect<void> =>
  Effect.flatMap(Effect.sleep(Math.min(millis, step)), () =>
    millis > step ? sleepWhileRunning(millis - step) : Effect.void
  )

/** A pause of this number of milliseconds can make a correct plugin miss a deadline, or run into a timeout of its own. */
const longPause = 500

const maxAttempts = 3

/**
 * Runs a check again if it failed and the process was paused during it. The last attempt always counts, so a plugin that blocks the event
 * loop itself still fails.
 */
export const repeatIfPaused = <A, E, R>(check: Effect.Effect<A, E, R>, attempt = 1): Effect.Effect<A, E, R> =>
  Effect.suspend(() => {
    let ranAt = performance.now()
    let pause = 0
    const measure = () => {
      const now = performance.now()
      pause = Math.max(pause, now - ranAt - step)
      ranAt = now
    }
    // The timer is unref'd, so that the leak checks don't count it as an open resource.
    const timer = setInterval(measure, step).unref()
    return check.pipe(
      Effect.ensuring(Effect.sync(() => clearInterval(timer))),
      Effect.catchCause((cause) => {
        measure()
        if (pause < longPause || attempt === maxAttempts || Cause.hasInterruptsOnly(cause))
          return Effect.failCause(cause)
        const message = `repeating a failed check, because the process was paused for ${Math.round(pause)} ms during it`
        return Effect.andThen(Effect.logWarning(message, cause), repeatIfPaused(check, attempt + 1))
      })
    )
  })
