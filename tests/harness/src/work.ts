/** The inside of a `Worker`: receives its orders, and sends answers and reports. */
import * as NodeRuntime from "@effect/platform-node/NodeRuntime"
import * as Cause from "effect/Cause"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as Queue from "effect/Queue"
import * as References from "effect/References"
import type * as Scope from "effect/Scope"

/** The time that a worker has to leave after its parent process has ended, in milliseconds. */
const orphanTimeout = 6_000

/** Sends a message to the parent process, or drops it if that has ended. */
export const send = (message: object): void => {
  if (process.connected) process.send?.(message)
}

/** An order as received. It has an id if the parent waits for an answer. */
export type Received<Order> = Order & { readonly id?: number }

/** The orders of a worker. The queue ends with `leave`, or with the parent process. */
export type Orders<Order> = Queue.Dequeue<Received<Order>, Cause.Done>

/** Answers an order. */
export const answer = ({ id }: Received<object>, answer: object): void => send({ id, answer })

/** A log entry of a worker, or the error that ended it. */
export type Trouble =
  | { readonly event: "log"; readonly level: string; readonly message: string }
  | { readonly event: "failed"; readonly message: string }

const receiveOrders = <Order extends { readonly order: string }>() =>
  Effect.acquireRelease(
    Effect.gen(function* () {
      const orders = yield* Queue.unbounded<Received<Order>, Cause.Done>()
      process.on("message", (message: Received<Order>) => {
        if (message.order === "leave") Queue.endUnsafe(orders)
        else Queue.offerUnsafe(orders, message)
      })
      process.on("disconnect", () => {
        Queue.endUnsafe(orders)
        setTimeout(() => process.exit(1), orphanTimeout).unref()
      })
      return orders
    }),
    () => Effect.sync(() => (process.connected ? process.disconnect?.() : undefined))
  )

/**
 * Runs `serve` on the orders that this process receives. The process ends with `serve`, at SIGTERM, and with its parent process. `tell`
 * receives the warnings and errors that are logged, and the error of `serve`.
 */
export const work = <Order extends { readonly order: string }, E extends Error>(
  serve: (orders: Orders<Order>) => Effect.Effect<void, E | Cause.Done, Scope.Scope>,
  tell: (trouble: Trouble) => void
): void => {
  const log = Logger.make(({ cause, fiber, logLevel, message }) => {
    const words = [message].flat().map(String)
    const { detail } = fiber.getRef(References.CurrentLogAnnotations)
    if (typeof detail === "string") words.push(`(${detail})`)
    if (cause.reasons.length > 0) words.push(Cause.pretty(cause))
    tell({ event: "log", level: logLevel, message: words.join(" ") })
  })
  const main = Effect.flatMap(receiveOrders<Order>(), (orders) =>
    Effect.scoped(serve(orders)).pipe(
      Effect.catchTag("Done", () => Effect.void),
      Effect.tapError((error) => Effect.sync(() => tell({ event: "failed", message: error.message })))
    )
  ).pipe(Effect.scoped, Effect.provide(Logger.layer([log])), Effect.provideService(References.MinimumLogLevel, "Warn"))
  NodeRuntime.runMain(main, { disableErrorReporting: true })
}
