/**
 * While a cancellation is pending, the workflow engine refuses new activities, unless their run has been marked as interrupted. A
 * run that fails or succeeds by itself never gets that flag. An activity in one of its compensations or finalizers is therefore
 * refused, and the workflow is played again without end. An activity inside such an activity is refused even with the flag.
 *
 * Such activities are therefore requested with a copy of the run's state that has the flag. Only the engine's check reads that copy,
 * so nothing changes unless it would have refused. The workflow keeps its result, and its children aren't cancelled.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import type { Correction } from "./correction.ts"
import { type Engine, isClosed, withEngine, withRuns } from "./workflowRuns.ts"

/** Tells the code of an activity that a finalizer has started it. */
const IsInFinalizer = Context.Reference<boolean>("@gc/effect-cluster/IsInFinalizer", { defaultValue: () => false })

const admitInFinalizers = (base: Engine, isRunning: () => boolean): Partial<Engine> => ({
  activityExecute: (...given) =>
    Effect.withFiber((fiber) => {
      const instance = Context.getUnsafe(fiber.context, WorkflowInstance)
      const isInFinalizer = isClosed(instance.scope) || fiber.getRef(IsInFinalizer)
      if (!isInFinalizer || !isRunning()) return base.activityExecute(...given)
      return base
        .activityExecute(...given)
        .pipe(
          Effect.provideService(IsInFinalizer, true),
          Effect.provideService(WorkflowInstance, { ...instance, interrupted: true })
        )
    })
})

export const refusedFinalizers: Correction = () => {
  // The finalizers of earlier runs that have suspended are always told of a success, so it is right to refuse theirs.
  const latestRuns = new WeakMap<Scope.Scope, object>()
  return {
    sharding: withRuns((run, handlers) => {
      latestRuns.set(handlers, run)
      return withEngine(run, (base) =>
        admitInFinalizers(base, () => latestRuns.get(handlers) === run && !isClosed(handlers))
      )
    })
  }
}
