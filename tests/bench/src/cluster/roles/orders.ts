/** Lets a process answer orders with a record of functions. `../workers.ts` is the other end. */
import { writeFile } from "node:fs/promises"
import { Session } from "node:inspector/promises"

type Handlers = Readonly<Record<string, (order: never) => Promise<unknown>>>

/** The orders that these functions accept: the name of a function, with its parameter. */
export type OrderOf<Orders extends Handlers> = {
  [Name in keyof Orders & string]: { order: Name } & (Parameters<Orders[Name]> extends [infer A] ? A : object)
}[keyof Orders & string]

/** The answers by the names of the orders. */
export type AnswersOf<Orders extends Handlers> = { [Name in keyof Orders]: Awaited<ReturnType<Orders[Name]>> }

const profiler = new Session()

/** The orders of a process that supports `--cpu-prof`. */
export const profileOrders = {
  startProfile: async (): Promise<boolean> => {
    profiler.connect()
    await profiler.post("Profiler.enable")
    await profiler.post("Profiler.start")
    return true
  },
  saveProfile: async ({ file }: { file: string }): Promise<boolean> => {
    const { profile } = await profiler.post("Profiler.stop")
    profiler.disconnect()
    await writeFile(file, JSON.stringify(profile))
    return true
  }
}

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
