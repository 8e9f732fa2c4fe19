import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as DurableDeferred from "effect/workflow/DurableDeferred"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import { type Body, Order, Packed, startOrder } from "./support/orders.ts"
import { withLog } from "./support/virtualNodes.ts"

const Parcel = Workflow.make("Parcel", { payload: {}, idempotencyKey: () => "" })
const packed = DurableDeferred.await(Packed)
const deadline = DurableClock.sleep({ name: "Deadline", duration: "1 day" })

const lastSteps: Record<string, Body> = {
  "a deferred": packed,
  "a race": DurableDeferred.raceAll({
    name: "Race",
    success: Schema.Void,
    error: Schema.Never,
    effects: [packed, deadline]
  }),
  "a child": WorkflowEngine.use((engine) => engine.execute(Parcel, { executionId: "parcel", payload: {} }))
}

describe("a cancelled order whose refund is cut short by a crash", () => {
  it.effect.each(Object.entries(lastSteps))("stays cancelled if %s ends meanwhile", ([kind, last]) =>
    withLog(
      Effect.fnUntraced(function* () {
        let refunds = 0
        const refund = Effect.suspend(() =>
          ++refunds === 1 ? Effect.interruptible(Effect.sleep("25 seconds")) : Effect.void
        )
        const pay = Workflow.withCompensation(Activity.make({ name: "Pay", execute: Effect.void }), () =>
          Activity.make({ name: "Refund", execute: refund })
        )
        // The crash also cuts short the run in which the child would be cancelled.
        let plays = 0
        const parcel = Effect.suspend(() => (++plays === 2 ? Effect.never : packed))
        const app = Layer.merge(
          Order.toLayer(() => Effect.andThen(pay, last)),
          Parcel.toLayer(() => parcel)
        )
        const order = yield* startOrder(app)
        yield* order.cancel
        assert.strictEqual(refunds, 1)
        yield* order.end("kill")
        yield* kind === "a child" ? order.pack("Parcel", "parcel") : order.pack()
        yield* order.restart(app)
        assert.deepStrictEqual([yield* order.status, refunds], ["cancelled", 2])
      })
    )
  )
})
