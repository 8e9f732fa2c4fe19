/**
 * A cancelled workflow only undoes the steps that its last run has passed, and the workflow engine can end that run too early:
 *
 * - It applies the cancellation to a run that a move or an answer has cut short (`shortRuns`).
 * - A new owner overlooks a cancellation that has no reply yet, and goes on with steps that may have been undone (`earlyCancellations`).
 * - It refuses an activity that has begun but has no stored result, although that activity may have had its effect (`begunActivities`).
 * - When it plays the workflow again, a child that it has cancelled is a defect, which ends the steps beside it (`cancelledChildren`).
 *
 * These repairs belong together. The first two make the engine refuse more activities, so they would lose other compensations without
 * the third. None of them reorders messages or changes a run that nobody has cancelled.
 */
import * as Cause from "effect/Cause"
import type { EntityAddress } from "effect/cluster/EntityAddress"
import { MessageStorage } from "effect/cluster/MessageStorage"
import type * as Reply from "effect/cluster/Reply"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import { ClientAbort } from "effect/rpc/RpcSchema"
import type * as Scope from "effect/Scope"
import type * as Workflow from "effect/workflow/Workflow"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import { insist } from "../checks/insist.ts"
import type { Warn } from "../checks/warning.ts"
import type { Correction, Sharding, Storage } from "./correction.ts"
import {
  abandon,
  cancelled,
  type Engine,
  interruptSignal,
  isClosed,
  onCancellation,
  postponeCancellation,
  suspendAtChild,
  withEngine,
  withRuns,
  withWorkflowSetups
} from "./workflowRuns.ts"

const IsInSetup = Context.Reference<boolean>("@gc/effect-cluster/IsInWorkflowSetup", { defaultValue: () => false })

/** Whether something other than the workflow's own code may have ended the current run. */
const IsCutShort = Context.Reference<() => boolean>("@gc/effect-cluster/IsCutShort", {
  defaultValue: () => () => false
})

/** Abandons a run that was cut short, so that its next play applies the cancellation. */
const shortRuns = (base: Storage): Partial<Storage> =>
  onCancellation(base, (instance) =>
    IsCutShort.use((isCutShort) => (instance.abandoned || isCutShort() ? postponeCancellation(instance) : Effect.void))
  )

/** Gives the setup, which only reads the replies of its cancellation, the reply that this message is going to get. */
const earlyCancellations = (base: Storage): Partial<Storage> => ({
  repliesForUnfiltered: (ids, ...rest) =>
    IsInSetup.use((isInSetup) => {
      if (!isInSetup) return base.repliesForUnfiltered(ids, ...rest)
      const exit = { _tag: "Success", value: { _tag: "Success", value: null } } as const
      return Effect.succeed([...ids].map((id) => ({ _tag: "WithExit", id: `${id}`, requestId: `${id}`, exit })))
    })
})

/** Reads the stored messages of one execution. */
interface Messages {
  readonly isCancelled: Effect.Effect<boolean>
  /** Whether an activity has been requested, and hasn't suspended by itself. */
  readonly hasBegun: (name: string, attempt: number) => Effect.Effect<boolean>
}

/** The engine also stores `Suspended` for an activity that was interrupted or found no run, but then without the field `cause`. */
const hasSuspendedItself = (reply: Reply.Encoded): boolean => {
  if (reply._tag !== "WithExit" || reply.exit._tag !== "Success") return false
  const result = reply.exit.value as Workflow.ResultEncoded<unknown, unknown>
  return result._tag === "Suspended" && "cause" in result
}

const messagesOf = (storage: Storage, address: EntityAddress, handlers: Scope.Scope, warn: Warn): Messages => {
  const isOpen = Effect.sync(() => !isClosed(handlers))
  const orAbandon = <A, E>(read: Effect.Effect<A, E>): Effect.Effect<A> =>
    insist(read, isOpen, warn).pipe(Effect.catch(() => abandon))
  const find = (tag: string, id: string) => orAbandon(storage.requestIdForPrimaryKey({ address, tag, id }))
  return {
    isCancelled: Effect.suspend(() => Effect.map(find("deferred", interruptSignal), Option.isSome)),
    hasBegun: Effect.fnUntraced(function* (name, attempt) {
      const request = yield* find("activity", `${name}/${attempt}`)
      if (Option.isNone(request)) return false
      return !(yield* orAbandon(storage.repliesForUnfiltered([request.value]))).some(hasSuspendedItself)
    })
  }
}

/** Requests a refused activity again if it has begun. Only the engine's check reads the copy of the run's state. */
const begunActivities = (base: Engine, messages: Messages): Partial<Engine> => ({
  activityExecute: (activity, attempt) =>
    Effect.flatMap(base.activityExecute(activity, attempt), (result) => {
      if (result._tag !== "Suspended") return Effect.succeed(result)
      const admitted = Effect.updateService(base.activityExecute(activity, attempt), WorkflowInstance, (instance) => ({
        ...instance,
        interrupted: true
      }))
      return Effect.flatMap(messages.hasBegun(activity.name, attempt), (has) =>
        has ? admitted : Effect.succeed(result)
      )
    })
})

/** Suspends a cancelled run at its interrupted child, once the steps beside that child have ended. */
const cancelledChildren = (base: Engine, messages: Messages): Partial<Engine> => ({
  execute: (child, options) =>
    Effect.catchDefect(
      base.execute(child, options),
      Effect.fnUntraced(function* (defect) {
        const parent = Option.getOrUndefined(yield* Effect.serviceOption(WorkflowInstance))
        const isInterrupted = defect === `${child._tag}.execute: execution "${options.executionId}" was interrupted`
        if (!isInterrupted || parent === undefined || isClosed(parent.scope) || !(yield* messages.isCancelled)) {
          return yield* Effect.die(defect)
        }
        return yield* suspendAtChild(parent)
      })
    )
})

const isAborted = ({ reasons }: Cause.Cause<unknown>): boolean =>
  reasons.some((reason) => Cause.isInterruptReason(reason) && reason.annotations.has(ClientAbort.key))

type DeferredHandler = (request: { readonly payload: { readonly name: string } }, ...more: Array<unknown>) => unknown

export const skippedCompensations: Correction = ({ context, warn }) => {
  const storage = Context.getUnsafe(context, MessageStorage)
  /** The handlers whose latest run has received the answer to a deferred or a timer, which can interrupt it at any point. */
  const answered = new WeakSet<Scope.Scope>()
  /** The handlers whose run was ended with `interruptUnsafe`, which is meant to give up on an activity that hangs. */
  const aborted = new WeakSet<Scope.Scope>()

  const watchSetups = (base: Sharding): Pick<Sharding, "registerEntity"> =>
    withWorkflowSetups(base, (setup, _address, scope) =>
      Effect.map(Effect.provideService(setup, IsInSetup, true), (handlers) => {
        const { deferred } = handlers as { readonly deferred: DeferredHandler }
        const watched: DeferredHandler = (request, ...more) => {
          if (request.payload.name === interruptSignal) cancelled.add(scope)
          else answered.add(scope)
          return deferred(request, ...more)
        }
        return { ...handlers, deferred: watched }
      })
    )

  const watchRuns = withRuns((run, handlers, isMoving, { address }) =>
    Effect.suspend(() => {
      answered.delete(handlers)
      const messages = messagesOf(storage, address, handlers, warn)
      return withEngine(run, (base) => ({
        ...(!aborted.has(handlers) && begunActivities(base, messages)),
        ...cancelledChildren(base, messages)
      })).pipe(
        Effect.provideService(IsCutShort, () => isMoving() || answered.has(handlers)),
        Effect.onError((cause) => Effect.sync(() => isAborted(cause) && aborted.add(handlers)))
      )
    })
  )

  return {
    sharding: (base) => watchRuns({ ...base, ...watchSetups(base) }),
    engineStorage: (base) => ({ ...shortRuns(base), ...earlyCancellations(base) })
  }
}
