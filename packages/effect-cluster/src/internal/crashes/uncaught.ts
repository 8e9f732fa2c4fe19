/** Notices uncaught exceptions, because many apps handle one by stopping cleanly, which looks just like a deploy. */
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

/** Work that is stopped within this many milliseconds after an uncaught exception counts as having ended its process. */
const crashWindow = 30_000

/** All nodes of a process share one listener, because Node.js warns of more than ten. */
const watchers = new Set<() => void>()

const onUncaught = (): void => {
  for (const watcher of watchers) watcher()
}

/** Returns when this process had an uncaught exception, in milliseconds since 1970, or `undefined` unless that was recent. */
export type CrashedAt = () => number | undefined

/** Watches for uncaught exceptions until the scope closes. That doesn't change how the process handles them. */
export const watchUncaught: Effect.Effect<CrashedAt, never, Scope.Scope> = Effect.gen(function* () {
  const clock = yield* Clock.Clock
  let uncaughtAt = -Infinity
  const watcher = (): void => {
    uncaughtAt = clock.currentTimeMillisUnsafe()
  }
  if (watchers.add(watcher).size === 1) process.on("uncaughtExceptionMonitor", onUncaught)
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      if (watchers.delete(watcher) && watchers.size === 0) process.off("uncaughtExceptionMonitor", onUncaught)
    })
  )
  return () => (clock.currentTimeMillisUnsafe() - uncaughtAt <= crashWindow ? uncaughtAt : undefined)
})
