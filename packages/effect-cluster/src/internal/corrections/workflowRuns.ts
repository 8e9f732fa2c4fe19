/**
 * Lets a correction wrap each run of a workflow, which is one play of its body together with its finalizers.
 *
 * The app builds the workflow engine itself, so gc can't replace it. However, the engine registers each workflow as an entity with
 * a `run` handler, and the workflow's code finds the engine in the context of that handler.
 */
import * as Cause from "effect/Cause"
import { Abandon } from "effect/cluster/ClusterSchema"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine, WorkflowInstance } from "effect/workflow/WorkflowEngine"
import { type EntityType, type Sharding, type Storage, withSetups } from "./correction.ts"

export type Engine = WorkflowEngine["Service"]
type Instance = WorkflowInstance["Service"]
type Run = Effect.Effect<Workflow.Result<unknown, unknown>>

/** The stored request that has started an execution. */
interface RunRequest {
  readonly address: EntityAddress
  readonly headers: Readonly<Record<string, string>>
}

/** The interruption by which Effect leaves a run to its next owner. */
export const abandon: Effect.Effect<never> = Effect.failCause(Cause.annotate(Cause.interrupt(), Abandon.annotation))

/** The name of the deferred that cancels a workflow. */
export const interruptSignal = "Workflow/InterruptSignal"

/** The handlers of the executions to which that deferred has been delivered. `skippedCompensations.ts` adds them. */
export const cancelled: WeakSet<Scope.Scope> = new WeakSet()

export const isClosed = (scope: Scope.Scope): boolean => scope.state._tag === "Closed"

/** Whether the workflow engine has made this entity. */
export const isWorkflow = ({ protocol, type }: EntityType): boolean =>
  type.startsWith("Workflow/") && protocol.requests.has("run") && protocol.requests.has("activity")

/** Whether a request starts a workflow or one of its timers. */
export const isRun = ({ address, tag }: { readonly address: EntityAddress; readonly tag: string }): boolean =>
  tag === "run" && address.entityType.startsWith("Workflow/")

/** Like `withSetups`, but only for workflows. */
export const withWorkflowSetups = (
  base: Sharding,
  around: Parameters<typeof withSetups>[1]
): Pick<Sharding, "registerEntity"> => {
  const registerWorkflow = withSetups(base, around)
  return {
    registerEntity: (entity, ...rest) => (isWorkflow(entity) ? registerWorkflow : base.registerEntity)(entity, ...rest)
  }
}

/**
 * Replaces `registerEntity`, so that each run goes through `around`. The scope of the `handlers` closes when Effect stops waiting
 * for them, as it does after `entityTerminationTimeout`. The result of an unfinished run is then dropped, and it is played again.
 * `isMoving` is already true while Effect is still waiting.
 */
export const withRuns =
  (around: (run: Run, handlers: Scope.Scope, isMoving: () => boolean, request: RunRequest) => Run) =>
  (base: Sharding): Pick<Sharding, "registerEntity"> =>
    withWorkflowSetups(base, (setup, { shardId }, scope) =>
      Effect.map(setup, (handlers) => {
        const { run } = handlers as { readonly run: (request: RunRequest, ...more: ReadonlyArray<unknown>) => Run }
        return {
          ...handlers,
          run: (request: RunRequest, ...more: ReadonlyArray<unknown>) =>
            around(run(request, ...more), scope, () => !base.hasShardId(shardId), request)
        }
      })
    )

/** Replaces some methods of the engine for the workflow's own code. The engine's calls to itself don't change. */
export const withEngine = (run: Run, replace: (base: Engine) => Partial<Engine>): Run =>
  Effect.updateContext(run, (context: Context.Context<never>) => {
    const base = Context.getOrUndefined(context, WorkflowEngine)
    return base === undefined ? context : Context.add(context, WorkflowEngine, { ...base, ...replace(base) })
  })

/** The type of the entity that has the timers of workflows. */
export const clockType = "Workflow/-/DurableClock"

/** Runs `before` when the engine applies a cancellation to a run. Clearing the timers is the first thing that it does then. */
export const onCancellation = (
  base: Storage,
  before: (instance: Instance) => Effect.Effect<void>
): Pick<Storage, "clearAddress"> => ({
  clearAddress: (address, ...rest) =>
    Effect.withFiber((fiber) => {
      const instance = Context.getOrUndefined(fiber.context, WorkflowInstance)
      const clear = base.clearAddress(address, ...rest)
      return address.entityType === clockType && instance?.interrupted === true
        ? Effect.andThen(before(instance), clear)
        : clear
    })
})

/** Abandons a run from within `onCancellation`, so that its next play applies the cancellation. */
export const postponeCancellation = (instance: Instance): Effect.Effect<never> =>
  Effect.suspend(() => {
    instance.interrupted = false
    instance.abandoned = true
    return abandon
  })

/** Suspends a run at a child that has ended, once the steps beside that child have ended too. */
export const suspendAtChild = (parent: Instance): Effect.Effect<never> => {
  // The copy shares the count of running steps, but not the child's own entry in it, which can only be used once.
  const awaitOthers = Workflow.wrapActivityResult(Effect.void, () => true)
  return Effect.andThen(Effect.provideService(awaitOthers, WorkflowInstance, { ...parent }), Workflow.suspend(parent))
}
