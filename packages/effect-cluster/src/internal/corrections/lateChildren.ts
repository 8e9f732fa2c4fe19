/**
 * The workflow engine treats a child that a compensation or a finalizer executes like one of the body, which goes wrong in three ways:
 *
 * - The wait for the child can't be interrupted, so the parent keeps its shard. If the child needs that shard, or no other node is
 *   left, both wait for ever. The parent now stops waiting once Effect has dropped its run, and its next play waits again.
 * - If a cancelled parent is played again, it cancels the child that was meant to undo its work. The child therefore gets a stand-in
 *   for its parent's state, which is never marked as interrupted.
 * - If the child suspends, the parent can't, and is played again in a tight loop. It now stays in memory and keeps asking,
 *   but gives up as soon as a move begins.
 */
import * as Cause from "effect/Cause"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Schedule from "effect/Schedule"
import type * as Scope from "effect/Scope"
import { WorkflowInstance } from "effect/workflow/WorkflowEngine"
import type { Correction } from "./correction.ts"
import { abandon, type Engine, isClosed, withEngine, withRuns } from "./workflowRuns.ts"

/** Milliseconds between two requests to a suspended child, and between two checks of whether its parent has to give up. */
const askInterval = 1_000
const checkInterval = 100

const awaitChild = <A, E, R>(
  execute: Effect.Effect<A, E, R>,
  { executionId, workflow }: WorkflowInstance["Service"],
  mustGiveUp: (hasSuspended: boolean) => boolean
): Effect.Effect<A, E, R> => {
  let hasSuspended = false
  const ask = Effect.gen(function* () {
    while (true) {
      const standIn = WorkflowInstance.initial(workflow, executionId)
      // A suspension interrupts the fiber that has asked.
      const fiber = yield* Effect.forkChild(Effect.provideService(execute, WorkflowInstance, standIn), {
        startImmediately: true
      })
      const exit = yield* Fiber.await(fiber)
      if (!standIn.suspended || !Exit.hasInterrupts(exit)) return yield* exit
      hasSuspended = true
      yield* Effect.sleep(askInterval)
    }
  })
  const watch = Effect.repeat(Effect.void, {
    until: () => mustGiveUp(hasSuspended),
    schedule: Schedule.spaced(checkInterval)
  })
  return Effect.raceFirst(ask, Effect.andThen(watch, abandon))
}

export const lateChildren: Correction = () => {
  /** The fiber of each run in progress. A fiber that outlives its workflow holds no shard, so it is left alone. */
  const busy = new WeakMap<Scope.Scope, number>()
  /** The handlers whose wait for a child was ended by a move. */
  const gaveUp = new WeakSet<Scope.Scope>()
  const awaitChildren = (base: Engine, handlers: Scope.Scope, isMoving: () => boolean): Partial<Engine> => ({
    execute: (...given) =>
      Effect.withFiber((fiber) => {
        const parent = Context.getOrUndefined(fiber.context, WorkflowInstance)
        const execute = base.execute(...given)
        if (parent === undefined || !isClosed(parent.scope) || !busy.has(handlers)) return execute
        const mustGiveUp = (hasSuspended: boolean): boolean =>
          busy.has(handlers) && (isClosed(handlers) || (hasSuspended && isMoving()))
        const wait = awaitChild(execute, parent, mustGiveUp)
        // A compensation may never join a fiber that it has forked, and playing it again would then only repeat its work.
        if (busy.get(handlers) !== fiber.id) return wait
        // On a stopping node, Effect can also abandon the request by itself.
        return Effect.tapCause(wait, (cause) =>
          Effect.sync(() => Cause.hasInterruptsOnly(cause) && isMoving() && gaveUp.add(handlers))
        )
      })
  })
  return {
    sharding: withRuns((run, handlers, isMoving) =>
      Effect.map(Effect.fiberId, (id) => busy.set(handlers, id)).pipe(
        Effect.andThen(withEngine(run, (base) => awaitChildren(base, handlers, isMoving))),
        Effect.ensuring(Effect.sync(() => busy.delete(handlers))),
        // Effect skips the remaining compensations of a dropped run, so it must get no result even if the app catches the interruption.
        Effect.tap(() => (gaveUp.delete(handlers) || isClosed(handlers) ? abandon : Effect.void))
      )
    )
  }
}
