/** A worker that adds numbers, and fails in the ways that workers fail. */
import { answer, type Orders, send, work } from "@gc/harness/work"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"

export type Order =
  | { readonly order: "add"; readonly numbers: ReadonlyArray<number> }
  | { readonly order: "warn" | "fail" | "exit" | "ignore" | "hang" }

export interface Answers {
  readonly add: { readonly sum: number }
}

const obey = (orders: Orders<Order>) =>
  Stream.runForEach(Stream.fromQueue(orders), (order) => {
    switch (order.order) {
      case "add":
        return Effect.sync(() => answer(order, { sum: order.numbers.reduce((sum, each) => sum + each, 0) }))
      case "warn":
        return Effect.logWarning("careful", "please")
      case "fail":
        return Effect.fail(new Error("it cannot go on"))
      case "exit":
        return Effect.sync(() => process.exit(7))
      case "hang":
        return Effect.sync(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0))
      case "ignore":
        return Effect.void
    }
  })

work(obey, send)
