import * as Context from "effect/Context"

/**
 * Whether a signal has told the program to stop. `Program.run` provides it, so that a finalizer can tell a stop from any
 * other interruption, such as a timeout.
 */
export const IsStopping: Context.Reference<() => boolean> = Context.Reference<() => boolean>("@gc/core/IsStopping", {
  defaultValue: () => () => false
})
