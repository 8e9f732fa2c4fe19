/** The program of a runner. It ends with the order `leave`, at SIGTERM, and with its parent process. */
import { now } from "@gc/harness/clock"
import { answer, type Orders, work } from "@gc/harness/work"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Queue from "effect/Queue"
import { openJournal } from "../journal/journal.ts"
import { incarnationOf, type Order, type Role } from "../messages.ts"
import { callAll } from "./calls.ts"
import { layerCarts } from "./cart.ts"
import { report, tell } from "./reporter.ts"
import { layerRunner } from "./systems.ts"

/** Runs and calls carts until the orders end. */
const serve = Effect.fnUntraced(function* (role: Role, orders: Orders<Order>) {
  const { calls, round } = yield* callAll(role)
  yield* report({ event: "joined" })
  return yield* Effect.forever(
    Effect.gen(function* () {
      const order = yield* Queue.take(orders)
      if (order.order === "calls") answer(order, calls())
      if (order.order === "round") yield* Effect.forkScoped(Effect.map(round, () => answer(order, { at: now() })))
    })
  )
}, Effect.scoped)

work(
  Effect.fnUntraced(function* (orders: Orders<Order>) {
    yield* report({ event: "ready" })
    const first = yield* Queue.take(orders)
    if (first.order !== "join") return yield* Effect.die(`the order "${first.order}" came before "join"`)
    const carts = layerCarts(incarnationOf(first.name, process.pid), openJournal(first.journal))
    return yield* serve(first, orders).pipe(Effect.provide(Layer.provideMerge(carts, layerRunner(first))))
  }),
  tell
)
