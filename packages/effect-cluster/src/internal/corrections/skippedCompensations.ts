/**
 * The workflow engine applies a pending cancellation even to a run that a move has cut short. That run hasn't registered the
 * compensations of all its stored steps, but its result is final. If the move cuts its compensations short too, it has no result,
 * and the next owner may find every step stored and succeed.
 *
 * This only warns, because the next owner would have to know of the cancellation before it plays the workflow, and reordering its
 * messages loses other compensations.
 */
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import type { Correction } from "./correction.ts"

const warning =
  "a workflow was interrupted while it moved, so it may skip compensations, or run them and still succeed; once it has " +
  "ended, compare its result with the steps that were undone"

const warnIfCutShort: Effect.Effect<void> = Effect.withFiber((fiber) => {
  const instance = Context.getOrUndefined(fiber.context, WorkflowInstance)
  if (instance?.abandoned !== true) return Effect.void
  return Effect.annotateLogs(Effect.logWarning(warning), {
    workflow: instance.workflow._tag,
    executionId: instance.executionId
  })
})

export const skippedCompensations: Correction = () => ({
  engineStorage: (base) => ({
    // The engine clears a workflow's timers when it applies a cancellation, and then forgets that the run was abandoned.
    clearAddress: (...given) => Effect.andThen(warnIfCutShort, base.clearAddress(...given))
  })
})
