/** Notices uncaught exceptions, because many apps handle one by leaving the cluster, which looks just like a deploy. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"

/** Work that is stopped within this many milliseconds after an uncaught exception counts as having ended its process. */
export const crashWindow = 30_000

/** All nodes of a process share one listener, because Node.js warns of more than ten. */
const watchers = new Set<() => void>()

const onUncaught = (): void => {
  for (const watcher of watchers) watcher()
}

/** Calls a function at each uncaught exception until the scope closes. That doesn't change how the process handles them. */
export const watchUncaught = (watcher: () => void): Effect.Effect<void, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => {
      if (watchers.add(watcher).size === 1) process.on("uncaughtExceptionMonitor", onUncaught)
    }),
    () =>
      Effect.sync(() => {
        if (watchers.delete(watcher) && watchers.size === 0) process.off("uncaughtExceptionMonitor", onUncaught)
      })
  )
