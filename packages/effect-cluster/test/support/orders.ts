import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import type * as Layer from "effect/Layer"
import * as Option from "effect/Option"
import type * as Scope from "effect/Scope"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine, type WorkflowInstance } from "effect/workflow/WorkflowEngine"
import { runnerOf, serve } from "./served.ts"

export type Body = Effect.Effect<void, never, WorkflowEngine | WorkflowInstance | Scope.Scope>

// The execution gets an explicit ID, because Effect derives one with WebCrypto, for which the test clock doesn't wait.
export const Order = Workflow.make("Order", { payload: {}, idempotencyKey: () => "" })
export const Packed = DurableDeferred.make("Packed")

type App = Layer.Layer<never, never, WorkflowEngine>

/** Starts one order on a runner that can be replaced. A second node sends the answers. */
export const startOrder = Effect.fnUntraced(function* (app: App) {
  const { callers, nodes, run, start } = yield* serve(app)
  const engine = Context.get(callers.remote, WorkflowEngine)
  const settle = <A, E>(action: Effect.Effect<A, E>) => run(Effect.andThen(action, Effect.sleep("15 seconds")))
  yield* settle(engine.execute(Order, { executionId: "1", payload: {}, discard: true }))
  const poll = run(engine.poll(Order, "1"))
  let runner = nodes.runner
  let hasCrashed = false
  return {
    end: (how: "stop" | "kill") => {
      hasCrashed = how === "kill"
      return Effect.andThen(runner[how], settle(Effect.void))
    },
    restart: Effect.fnUntraced(function* (next: App) {
      runner = yield* start("runner")
      yield* runner.build(runnerOf(next))
      // After a kill, the last runner keeps the order in quarantine at first.
      yield* settle(Effect.sleep(hasCrashed ? "30 seconds" : 0))
    }),
    pack: (workflowName = "Order", executionId = "1") =>
      settle(
        engine.deferredDone(Packed, {
          workflowName,
          executionId,
          deferredName: Packed.name,
          exit: Exit.void
        })
      ),
    cancel: settle(engine.interrupt(Order, "1")),
    poll,
    status: Effect.map(poll, (result) => {
      if (Option.isNone(result) || result.value._tag === "Suspended") return "open"
      const { exit } = result.value
      return Exit.isSuccess(exit) ? "succeeded" : Exit.hasInterrupts(exit) ? "cancelled" : "failed"
    })
  }
})
