/** Notices uncaught exceptions, because many apps handle one by stopping cleanly, which looks just like a deploy. */
import { crashWindow, watchUncaught as onUncaught } from "@gc/core/unstable/Features"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

/** Returns when this process had an uncaught exception, in milliseconds since 1970, or `undefined` unless that was recent. */
export type CrashedAt = () => number | undefined

/** Watches for uncaught exceptions until the scope closes. That doesn't change how the process handles them. */
export const watchUncaught: Effect.Effect<CrashedAt, never, Scope.Scope> = Effect.gen(function* () {
  const clock = yield* Clock.Clock
  let uncaughtAt = -Infinity
  yield* onUncaught(() => {
    uncaughtAt = clock.currentTimeMillisUnsafe()
  })
  return () => (clock.currentTimeMillisUnsafe() - uncaughtAt <= crashWindow ? uncaughtAt : undefined)
})
