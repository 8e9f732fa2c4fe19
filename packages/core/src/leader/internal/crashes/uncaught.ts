/** Notices uncaught exceptions, because many apps handle one by leaving the cluster, which looks just like a deploy. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Service } from "../../../cluster/Cluster.ts"
import type { Uncaught } from "./protocol/conduct.ts"

/** A process that stops within this many milliseconds after an uncaught exception counts as having crashed. */
const crashWindow = 30_000

/** All nodes of a process share one listener, because Node.js warns of more than ten. */
const watchers = new Set<() => void>()

const onUncaught = (): void => {
  for (const watcher of watchers) watcher()
}

/**
 * Watches for uncaught exceptions until the scope closes, which doesn't change how the process handles them. The result returns the
 * last one, if that was recent. An exception in a process that is already stopping isn't the reason for its end, and is ignored.
 */
export const watchUncaught = (cluster: Service): Effect.Effect<() => Uncaught | undefined, never, Scope.Scope> =>
  Effect.gen(function* () {
    const handle = cluster.unstableHandle()
    const now = (): number => handle.clock.currentTimeMillisUnsafe()
    let last: Uncaught | undefined
    const watcher = (): void => {
      if (!handle.shutdown.isStopping) last = { at: now() }
    }
    if (watchers.add(watcher).size === 1) process.on("uncaughtExceptionMonitor", onUncaught)
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        if (watchers.delete(watcher) && watchers.size === 0) process.off("uncaughtExceptionMonitor", onUncaught)
      })
    )
    return () => (last !== undefined && now() - last.at <= crashWindow ? last : undefined)
  }).pipe(Effect.uninterruptible)
