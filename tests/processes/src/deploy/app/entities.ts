/** The entities and workflows of the app. Version 2 adds `Coupon` and `Refund`. */
import * as ClusterSchema from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Rpc from "effect/rpc/Rpc"
import * as Activity from "effect/workflow/Activity"
import * as DurableClock from "effect/workflow/DurableClock"
import * as Workflow from "effect/workflow/Workflow"
import { layerRunner } from "../../rollout/node/runner.ts"
import type { Carrier, Job } from "../history.ts"
import { isNew, Item, patience, receive, record, role } from "./self.ts"

/** Effect's default is a minute, which would make the test take that much longer for each old node. */
export const registrationTimeout = 5_000

const signature = { payload: { item: Item }, success: Item }

const doJob = (job: Job, carrier: Carrier, item: Item): Effect.Effect<Item> =>
  Effect.sync(() => {
    record({ is: "done", job, key: item.key })
    return receive(carrier, item)
  })

export const Cart = Entity.make("Cart", [Rpc.make("Add", signature)])

/** Loading takes so much longer than anything else that a node nearly always stops in the middle of it. */
const CartLive = Cart.toLayer(
  Effect.sleep(400).pipe(
    Effect.onInterrupt(() => Effect.sync(() => record({ is: "cutShort" }))),
    Effect.as(Cart.of({ Add: ({ payload }) => Effect.sync(() => receive("entity payload", payload.item)) }))
  )
)

export const Coupon = Entity.make("Coupon", [Rpc.make("Redeem", signature).annotate(ClusterSchema.Persisted, true)])

const CouponLive = Coupon.toLayer(
  Effect.as(Effect.sleep(50), Coupon.of({ Redeem: ({ payload }) => doJob("coupon", "new entity", payload.item) }))
)

export const Order = Workflow.make("Order", { ...signature, idempotencyKey: ({ item }) => item.key })

const OrderLive = Order.toLayer(({ item }) =>
  Activity.make({ name: "Pay", success: Item, execute: doJob("order", "workflow payload", item) }).pipe(
    // The stored result may be that of the other version.
    Effect.map((paid) => receive("workflow result", paid, item.key))
  )
)

export const Refund = Workflow.make("Refund", { ...signature, idempotencyKey: ({ item }) => item.key })

/** The timer belongs to an entity that both versions have, so it can fire on a node without this workflow. */
const RefundLive = Refund.toLayer(({ item }) =>
  Effect.andThen(
    DurableClock.sleep({ name: "Wait", duration: "1 second", inMemoryThreshold: 0 }),
    Activity.make({ name: "Repay", success: Item, execute: doJob("refund", "new workflow", item) })
  )
)

const settings = { entityRegistrationTimeout: registrationTimeout, entityTerminationTimeout: patience }

export const EntitiesLive = Layer.mergeAll(
  CartLive,
  OrderLive,
  isNew ? Layer.merge(CouponLive, RefundLive) : Layer.empty
).pipe(Layer.provideMerge(layerRunner({ url: role.database }, settings)))
