/** A process with the modules of Effect that a node loads, but without gc. The memory of a node is compared with it. */
import { answer, type Orders, work } from "@gc/harness/work"
import * as Effect from "effect/Effect"
import "effect/Schema"
import * as Stream from "effect/Stream"
import type { Order } from "../messages.ts"
import { report, tell } from "./reporter.ts"
import { usage } from "./usage.ts"

work(
  Effect.fnUntraced(function* (orders: Orders<Order>) {
    yield* report({ event: "ready" })
    yield* Stream.runForEach(Stream.fromQueue(orders), (order) =>
      order.order === "usage" ? Effect.map(usage, (used) => answer(order, used)) : Effect.void
    )
  }),
  tell
)
