import { monotonicMillis } from "@gc/core/LocalMachine"
import * as Effect from "effect/Effect"

/** Milliseconds between two warnings. */
const interval = 60_000

/** Returns a function that logs a warning, unless it has logged one within the last minute. */
export const makeWarning = (): ((text: string) => Effect.Effect<void>) => {
  let warnedAt = -Infinity
  return (text) =>
    Effect.flatMap(monotonicMillis, (now) => {
      if (now - warnedAt < interval) return Effect.void
      warnedAt = now
      return Effect.logWarning(text)
    })
}
