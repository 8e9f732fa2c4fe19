import { it } from "@effect/vitest"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

/** The interval at which the process notes that it runs, in milliseconds. */
const interval = 100

/** A pause of this number of milliseconds can cost a node the shortest lease, which is one second. */
const longPause = 500

const maxAttempts = 3

const repeatIfPaused = (test: Effect.Effect<unknown, unknown>, attempt = 1): Effect.Effect<unknown, unknown> =>
  Effect.suspend(() => {
    let ranAt = performance.now()
    let pause = 0
    const measure = () => {
      const now = performance.now()
      pause = Math.max(pause, now - ranAt - interval)
      ranAt = now
    }
    const timer = setInterval(measure, interval)
    return test.pipe(
      Effect.ensuring(Effect.sync(() => clearInterval(timer))),
      Effect.catchCause((cause) => {
        measure()
        if (pause < longPause || attempt === maxAttempts || Cause.hasInterruptsOnly(cause))
          return Effect.failCause(cause)
        const message = `repeating a failed test, because the process was paused for ${Math.round(pause)} ms during it`
        return Effect.andThen(Effect.logWarning(message, cause), repeatIfPaused(test, attempt + 1))
      })
    )
  })

/**
 * Declares a test that assumes that its nodes keep running. The server's clock continues while this process is paused,
 * so leases then expire and lookups time out, as they should. If the test fails after such a pause, it starts again
 * with a new server. The last attempt always counts.
 */
export const whileRunning = (name: string, test: () => Effect.Effect<unknown, unknown, Scope.Scope>): void =>
  it.live(name, () => repeatIfPaused(Effect.scoped(Effect.suspend(test))))
