import * as Context from "effect/Context"
import type * as Effect from "effect/Effect"

/**
 * Whether a signal has told the program to stop. `Program.run` provides it, so that a finalizer can tell a stop from any
 * other interruption, such as a timeout.
 */
export const IsStopping: Context.Reference<() => boolean> = Context.Reference<() => boolean>("@gc/core/IsStopping", {
  defaultValue: () => () => false
})

/** The effects that `Program.run` waits for after a signal, before it interrupts the program. */
export const BeforeStop: Context.Reference<Set<Effect.Effect<void>> | undefined> = Context.Reference<
  Set<Effect.Effect<void>> | undefined
>("@gc/core/BeforeStop", { defaultValue: () => undefined })
