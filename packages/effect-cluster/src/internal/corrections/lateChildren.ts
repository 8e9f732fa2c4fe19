/**
 * The workflow engine treats a child that a compensation or a finalizer executes like one of the body, which goes wrong in three ways:
 *
 * - The wait for the child can't be interrupted, so the parent keeps its shard. If the child needs that shard, or no other node is
 *   left, both wait for ever. The parent now stops waiting once Effect has dropped its run, and its next play waits again.
 * - If a cancelled parent is played again, it cancels the child that was meant to undo its work. The child therefore gets a stand-in
 *   for its parent's state, which is never marked as interrupted.
 * - If the child suspends, the parent can't, and is played again in a tight loop. It now stays in memory, and keeps asking.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Latch from "effect/Latch"
import * as Schedule from "effect/Schedule"
import type * as Scope from "effect/Scope"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import type { Correction } from "./correction.ts"
import { abandon, type Engine, isClosed, withEngine, withRuns } from "./workflowRuns.ts"

/** Milliseconds between two checks of a suspended child, and of the parent's handlers. */
const interval = 1_000

/** Opens when the entity has to move. Effect doesn't export this service, so a test notices if its key changes. */
const Retired = Context.Service<Latch.Latch>("effect/cluster/internal/CurrentRetirementLatch")

const awaitChild = Effect.fnUntraced(function* <A, E, R>(
  execute: Effect.Effect<A, E, R>,
  { executionId, workflow }: WorkflowInstance["Service"],
  isDropped: () => boolean
) {
  const dropped = Effect.repeat(Effect.void, { until: isDropped, schedule: Schedule.spaced(interval) })
  while (true) {
    const standIn = WorkflowInstance.initial(workflow, executionId)
    // A suspension only interrupts the fiber that the race forks.
    const exit = yield* execute.pipe(
      Effect.provideService(WorkflowInstance, standIn),
      Effect.raceFirst(Effect.andThen(dropped, abandon)),
      Effect.exit
    )
    if (!standIn.suspended || !Exit.hasInterrupts(exit)) return yield* exit
    if (isDropped()) return yield* abandon
    const retired = Context.getOrUndefined(yield* Effect.context<never>(), Retired)?.await ?? Effect.never
    yield* Effect.raceFirst(Effect.sleep(interval), Effect.andThen(retired, abandon))
  }
})

export const lateChildren: Correction = () => {
  /** The handlers that have a run in progress. A fiber that outlives its workflow holds no shard, so it is left alone. */
  const busy = new WeakSet<Scope.Scope>()
  const awaitChildren = (base: Engine, handlers: Scope.Scope): Partial<Engine> => ({
    execute: (...given) =>
      Effect.withFiber((fiber) => {
        const [parent, execute] = [Context.getOrUndefined(fiber.context, WorkflowInstance), base.execute(...given)]
        if (parent === undefined || !isClosed(parent.scope) || !busy.has(handlers)) return execute
        return awaitChild(execute, parent, () => busy.has(handlers) && isClosed(handlers))
      })
  })
  return {
    sharding: withRuns((run, handlers) =>
      Effect.sync(() => busy.add(handlers)).pipe(
        Effect.andThen(withEngine(run, (base) => awaitChildren(base, handlers))),
        Effect.ensuring(Effect.sync(() => busy.delete(handlers))),
        // Effect skips the remaining compensations of a dropped run, so it must get no result even if the app catches the interruption.
        Effect.tap(() => (isClosed(handlers) ? abandon : Effect.void))
      )
    )
  }
}
