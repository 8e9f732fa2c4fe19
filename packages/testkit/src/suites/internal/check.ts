import * as Data from "effect/Data"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import type * as Scope from "effect/Scope"
import { sleepWhileRunning } from "./pauses.ts"

/** A test of a plugin, which passes if the effect succeeds. */
interface Check<Subject> {
  /** The behaviour that it tests. */
  readonly name: string
  readonly run: (subject: Subject) => Effect.Effect<void, unknown, Scope.Scope>
}

/** Ends a check that turns out not to apply to a plugin. The check then appears as skipped, with the reason. */
export class NotApplicable extends Data.TaggedError("NotApplicable")<{ readonly reason: string }> {}

/** A group of checks. */
export interface Section<Subject, Profile> {
  readonly name: string
  /**
   * Returns the reason why this group of checks doesn't apply to a plugin's capabilities, or
   * `undefined` if it does.
   */
  readonly skip?: ((profile: Profile) => string | undefined) | undefined
  readonly checks: ReadonlyArray<Check<Subject>>
}

/**
 * Fails if `effect` does not end in time, not counting pauses of the process. It doesn't wait for
 * an uninterruptible effect, so a hanging plugin fails its check without blocking the suite. `seen`
 * describes what happened instead, for the error message.
 */
export const within = <A, E, R>(
  time: Duration.Duration,
  what: string,
  effect: Effect.Effect<A, E, R>,
  seen?: () => string
): Effect.Effect<A, E, R> =>
  Effect.uninterruptibleMask((restore) =>
    Effect.flatMap(Effect.forkDetach(restore(effect)), (fiber) => {
      const late = Effect.andThen(
        sleepWhileRunning(Duration.toMillis(time)),
        Effect.suspend(() =>
          Effect.die(new Error(`${what}: timed out after ${Duration.format(time)}${seen ? `; ${seen()}` : ""}`))
        )
      )
      return restore(Effect.raceFirst(Fiber.join(fiber), late)).pipe(
        Effect.onExit(() => Effect.sync(() => fiber.interruptUnsafe()))
      )
    })
  )

/** Waits for one turn of the event loop, with its timers, I/O and `setImmediate`. */
export const tick: Effect.Effect<void> = Effect.callback((resume) => {
  const immediate = setImmediate(() => resume(Effect.void))
  return Effect.sync(() => clearImmediate(immediate))
})

/** Waits with a timer that doesn't count as an open resource. A wait that is too long for a timer of Node.js never ends. */
export const unreferencedSleep = (millis: number): Effect.Effect<void> =>
  millis >= 2 ** 31
    ? Effect.never
    : Effect.callback((resume) => {
        const timer = setTimeout(() => resume(Effect.void), millis).unref()
        return Effect.sync(() => clearTimeout(timer))
      })

/** Waits before a condition is checked again, and leaves the processor to others. */
export const moment: Effect.Effect<void> = unreferencedSleep(2)

/** Waits until a condition holds. */
export const until = (condition: () => boolean): Effect.Effect<void> =>
  Effect.suspend(() => (condition() ? Effect.void : Effect.andThen(moment, until(condition))))

const count = (kinds: RegExp): number => process.getActiveResourcesInfo().filter((name) => kinds.test(name)).length

/** Returns the number of open sockets of this process. */
export const openSockets = (): number => count(/^(TCP|TLS|UDP|Pipe)/)

/** Returns the number of active timers and child processes of this process. */
export const openWork = (): number => count(/^(Timeout|Process)/)
