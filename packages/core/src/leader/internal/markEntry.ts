/**
 * Publishes the marks of schedules, which say how far each has got, in a node's metadata. The metadata is limited in
 * size, so the marks of all schedules may not fit at once.
 *
 * Candidates remember a mark, so it only has to be there long enough to be sent. If one doesn't fit, it evicts the
 * oldest ones. An evicted mark only comes back at a handover, or when a new candidate needs it. Otherwise, the marks
 * would keep evicting each other.
 */
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Scope from "effect/Scope"
import type * as Semaphore from "effect/Semaphore"
import { Cluster } from "../../cluster/Cluster.ts"
import { featureNodeOf } from "../../cluster/internal/extension/opening.ts"
import { markPrefix } from "../protocol/jobMetadata.ts"
import { jobsOn } from "./nodeJobs.ts"

interface Shown {
  readonly time: number
  readonly isOnlyRecord: boolean
  /** Closing this scope removes the entry from the metadata. */
  readonly scope: Scope.Closeable
}

/** The schedules' progress entries in one node's metadata, oldest first. Adding one requires the `turn` semaphore. */
export interface Room {
  readonly marks: Set<Shown>
  readonly turn: Semaphore.Semaphore
}

export interface MarkEntry {
  /** Publishes a time in milliseconds since 1970, or removes the entry. It skips the time that it has last published. */
  readonly set: (time: number | undefined) => Effect.Effect<void>
  /** Publishes the time again, if it was evicted to make room for another schedule's entry. */
  readonly restore: Effect.Effect<void>
  /** Runs `restore` in the background. */
  readonly repeat: () => void
}

/** Manages the metadata entry that says how far one schedule has got, until the scope closes. */
export const markEntry = Effect.fnUntraced(function* (
  name: string,
  isOnlyRecord: boolean
): Effect.fn.Return<MarkEntry, never, Cluster | Scope.Scope> {
  const cluster = yield* Cluster
  const node = featureNodeOf(cluster)
  const outer = yield* Scope.fork(yield* Effect.scope)
  const { room } = jobsOn(node)
  let wanted: number | undefined
  let own: Shown | undefined
  const isCurrent = (): boolean => wanted === (own !== undefined && room.marks.has(own) ? own.time : undefined)

  /** Tries to add the time to the metadata, and returns whether there was room. */
  const add = Effect.fnUntraced(function* (time: number) {
    const mark: Shown = { time, isOnlyRecord, scope: Scope.forkUnsafe(outer) }
    if (!(yield* Effect.isSuccess(Scope.provide(cluster.annotate(markPrefix + name, String(time)), mark.scope)))) {
      return yield* Effect.as(Scope.close(mark.scope, Exit.void), false)
    }
    own = mark
    room.marks.add(mark)
    yield* Scope.addFinalizer(
      mark.scope,
      Effect.sync(() => room.marks.delete(mark))
    )
    return true
  })

  const publish = Effect.fnUntraced(function* (time: number) {
    while (!(yield* add(time))) {
      const marks = [...room.marks]
      // Prefer to evict the entry of a schedule that has a `lastRun`. For the others, it is the only record of
      // progress.
      const oldest = marks.find((mark) => !mark.isOnlyRecord) ?? marks[0]
      if (oldest === undefined) {
        const text = `cannot tell the other candidates how far the schedule ${name} has got, because this node's metadata is full, so the next leader may repeat or skip a run; use fewer leaders, schedules or metadata, or shorter names`
        return void node.log("Warn", "no room for a mark", text, {})
      }
      // Yield so that the entry is sent before we evict it, because a link may only send the latest metadata.
      yield* Effect.yieldNow
      yield* Scope.close(oldest.scope, Exit.void)
    }
  })

  const replace = Effect.gen(function* () {
    if (isCurrent()) return
    const before = own
    if (wanted !== undefined) yield* publish(wanted)
    if (before !== undefined) yield* Scope.close(before.scope, Exit.void)
  })
  const update = Effect.uninterruptible(room.turn.withPermit(replace))
  return {
    set: (time) =>
      Effect.suspend(() => {
        if (time === wanted && time === own?.time) return Effect.void
        wanted = time
        return update
      }),
    restore: update,
    repeat: () => void (isCurrent() || node.fork(update))
  }
})
