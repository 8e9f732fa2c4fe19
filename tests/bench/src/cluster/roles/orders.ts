/** Lets a process answer orders with a record of functions. `../workers.ts` is the other end. */

type Handlers = Readonly<Record<string, (order: never) => Promise<unknown>>>

/** The orders that these functions accept: the name of a function, with its parameter. */
export type OrderOf<Orders extends Handlers> = {
  [Name in keyof Orders & string]: { order: Name } & (Parameters<Orders[Name]> extends [infer A] ? A : object)
}[keyof Orders & string]

/** The answers by the names of the orders. */
export type AnswersOf<Orders extends Handlers> = { [Name in keyof Orders]: Awaited<ReturnType<Orders[Name]>> }

/** Answers each order with the result of its function, until the benchmark exits. */
export const serveOrders = (orders: Handlers): void => {
  process.on("disconnect", () => process.exit(1))
  process.on("message", (order: { readonly order: string; readonly id: number }) => {
    orders[order.order]?.(order as never).then(
      (answer) => process.send?.({ id: order.id, answer }),
      (error: unknown) => process.send?.({ id: order.id, error: String(error) })
    )
  })
}
