/**
 * A stopping node refuses ordinary calls with `EntityNotAssignedToRunner`. If an activity or a compensation makes such a call, the workflow
 * engine stores that failure, so a deploy ends the workflow for good. This leaves the work to the next owner, as Effect does if the call is persisted.
 *
 * An activity may have turned the error into one of its own, so none of its failures is stored while the node stops.
 */
import type * as Cause from "effect/Cause"
import { EntityNotAssignedToRunner } from "effect/cluster/ClusterError"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Rpc from "effect/rpc/Rpc"
import type * as Workflow from "effect/workflow/Workflow"
import type { Correction } from "./correction.ts"
import { abandon, withWorkflowSetups } from "./workflowRuns.ts"

type Result = Workflow.Result<unknown, unknown>
type Handler = (...given: ReadonlyArray<unknown>) => Rpc.WrapperOr<Effect.Effect<Result>>

/** With `SuspendOnFailure`, a failure is a suspension. */
const hasFailed = (result: Result): boolean =>
  result._tag === "Suspended" ? result.failed === true : Exit.isFailure(result.exit)

const isRefusal = (reason: Cause.Reason<unknown>): boolean =>
  reason._tag === "Die" && reason.defect instanceof EntityNotAssignedToRunner

/** The first reason is the body's. That has to stand, because the next play could succeed although the compensations have run. */
const hasRefusedCompensation = (result: Result): boolean =>
  result._tag === "Complete" && Exit.isFailure(result.exit) && result.exit.cause.reasons.slice(1).some(isRefusal)

export const refusedCalls: Correction = () => ({
  sharding: (base) => {
    const abandonIfStopping = Effect.flatMap(base.isShutdown, (isShutdown) => (isShutdown ? abandon : Effect.void))
    const abandonIf =
      (isSuspect: (result: Result) => boolean, handler: Handler): Handler =>
      (...given) =>
        Rpc.wrapMap(handler(...given), (work) =>
          Effect.tap(work, (result) => (isSuspect(result) ? abandonIfStopping : Effect.void))
        )
    return withWorkflowSetups(base, (setup) =>
      Effect.map(setup, (handlers) => {
        const { activity, run } = handlers as { readonly activity: Handler; readonly run: Handler }
        return { ...handlers, activity: abandonIf(hasFailed, activity), run: abandonIf(hasRefusedCompensation, run) }
      })
    )
  }
})
