/** Tells a process that stops after an uncaught error from one that a deploy stops, on that node and on the others. */
import { Cluster } from "@gc/core/Cluster"
import type { Member } from "@gc/core/Member"
import * as OwnEntries from "@gc/core/unstable/OwnEntries"
import * as Quarantine from "@gc/core/unstable/Quarantine"
import * as Effect from "effect/Effect"
import * as Scope from "effect/Scope"

/**
 * Returns when this process had an uncaught error, in milliseconds since 1970, or `undefined` unless that counts as a crash. Pass `true` if
 * you ask because a shard is moving.
 */
export type CrashedAt = (isMove?: boolean) => number | undefined

/** Whether a member has begun to stop, and not because of an uncaught error. */
export const isToldToStop = ({ metadata }: Member): boolean =>
  OwnEntries.ownValue(metadata, OwnEntries.ownKeys.stopping) !== undefined &&
  OwnEntries.ownValue(metadata, OwnEntries.ownKeys.deaths) === undefined

/**
 * Watches for uncaught errors until the scope closes, by the same rules as the guard of jobs. A node that begins to stop after one
 * may exit before it reaches the database, so it publishes a report of deaths without the name of a job.
 */
export const watchCrashes: Effect.Effect<CrashedAt, never, Cluster | Scope.Scope> = Effect.gen(function* () {
  const cluster = yield* Cluster
  const scope = yield* Effect.scope
  const internals = cluster.unstableInternals()
  const recent = yield* Quarantine.watchUncaught(cluster)
  const cancel = internals.shutdown.onStopping(() => {
    const uncaught = recent()
    if (uncaught === undefined) return
    const report = cluster.annotate(OwnEntries.ownKeys.deaths.key, `1 ${Math.floor(uncaught.at)} busy`)
    internals.fork(Effect.ignore(Scope.provide(report, scope), { log: "Warn" }))
  })
  yield* Effect.addFinalizer(() => Effect.sync(cancel))
  return (isMove) => recent(isMove)?.at
})
