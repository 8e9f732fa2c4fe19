/** A workflow with compensations, whose ID decides whether it succeeds, fails, or finds that it has been cancelled. */
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Schema from "effect/Schema"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as Workflow from "effect/workflow/Workflow"

export const endingOf = (id: number) => (["succeeded", "failed", "cancelled"] as const)[id % 3]!

const options = { payload: { id: Schema.Int }, idempotencyKey: ({ id }: { readonly id: number }) => `${id}` }

export const Checkout = Workflow.make("Checkout", { ...options, error: Schema.String })
const Refund = Workflow.make("Refund", options)

export const layerCheckout = (note: (what: string) => Effect.Effect<void>) => {
  const step = (name: string, id: number) => Activity.make({ name, execute: Effect.delay(note(`${name} ${id}`), 200) })
  const check = (name: string, id: number) =>
    Activity.make({ name, error: Schema.String, execute: endingOf(id) === name ? Effect.fail(name) : Effect.void })
  const wait = DurableClock.sleep({ name: "wait", duration: 300, inMemoryThreshold: 0 })
  const checkout = Effect.fnUntraced(function* ({ id }: { readonly id: number }) {
    yield* Workflow.withCompensation(step("reserved", id), () => note(`released ${id}`))
    yield* Workflow.withCompensation(step("paid", id), () =>
      id % 2 === 0 ? step("refunded", id) : Refund.execute({ id })
    )
    yield* check("cancelled", id)
    yield* wait
    yield* check("failed", id)
    yield* step("shipped", id)
  })
  return Layer.merge(
    Checkout.toLayer(checkout),
    Refund.toLayer(({ id }) => Effect.andThen(wait, step("refunded", id)))
  )
}
