/** Notices uncaught exceptions and unhandled rejections. `protocol/uncaughtErrors.ts` decides which of them count as crashes. */
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Service } from "../../../cluster/Cluster.ts"
import { featureNodeOf } from "../../../cluster/internal/extension/opening.ts"
import { watchRejections } from "../../../os/internal/unhandledRejections.ts"
import { type Uncaught, UncaughtErrors } from "./protocol/uncaughtErrors.ts"

/** Returns the last uncaught error, if that counts as a crash. Pass `true` if you ask because work is moving to another node. */
export type RecentUncaught = (isMove?: boolean) => Uncaught | undefined

/** All nodes of a process share one listener, because Node.js warns of more than ten. */
const watchers = new Set<() => void>()

const onUncaught = (): void => {
  for (const watcher of watchers) watcher()
}

/** Watches for uncaught errors until the scope closes, which doesn't change how the process handles them. */
export const watchUncaught = (cluster: Service): Effect.Effect<RecentUncaught, never, Scope.Scope> =>
  Effect.gen(function* () {
    const { shutdown, timing } = featureNodeOf(cluster)
    const now = (): number => timing.clock.currentTimeMillisUnsafe()
    const errors = new UncaughtErrors()
    const watcher = (): void => errors.onException(now())
    if (watchers.add(watcher).size === 1) process.on("uncaughtExceptionMonitor", onUncaught)
    const ignoreRejections = watchRejections(() => errors.onRejection(now()))
    const ignoreStop = shutdown.onStopping(() => errors.onStopping(shutdown.hasSignal, now()))
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        if (watchers.delete(watcher) && watchers.size === 0) process.off("uncaughtExceptionMonitor", onUncaught)
        ignoreRejections()
        ignoreStop()
      })
    )
    return (isMove = false) => errors.recent(isMove, now())
  }).pipe(Effect.uninterruptible)
