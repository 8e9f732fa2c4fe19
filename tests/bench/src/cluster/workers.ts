/** Starts processes that answer orders with `roles/orders.ts`, and asks them. */
import { node } from "@gc/harness/Child"
import { type AnswerTo, Worker } from "@gc/harness/Worker"
import { mkdirSync } from "node:fs"
import { resolve } from "node:path"

interface Named {
  readonly order: string
}

/** The timeout for an order, in milliseconds. An overloaded process can take minutes to answer. */
const timeout = 900_000

/** Sends an order and returns the answer. Fails if the process exits or does not answer. */
export const ask = async <Order extends Named, Answers extends object, const O extends Order>(
  process: Worker<Order, Answers>,
  order: O
): Promise<AnswerTo<O, Answers>> => {
  const answer = await process.ask(order, timeout)
  if (answer === undefined) throw process.problem(`did not answer "${order.order}"`)
  return answer
}

export const askAll = <Order extends Named, Answers extends object, const O extends Order>(
  processes: ReadonlyArray<Worker<Order, Answers>>,
  order: O
): Promise<ReadonlyArray<AnswerTo<O, Answers>>> => Promise.all(processes.map((each) => ask(each, order)))

/** Stops the profiles of processes, and saves them in a folder. The names of the files consist of the title and a number. */
export const saveProfiles = async (
  processes: ReadonlyArray<{ ask(order: { order: "saveProfile"; file: string }, within: number): Promise<unknown> }>,
  folder: string,
  title: string
): Promise<void> => {
  mkdirSync(folder, { recursive: true })
  const fileOf = (index: number): string => resolve(folder, `${title.replaceAll(/\W+/g, "-")}-${index}.cpuprofile`)
  await Promise.all(processes.map((each, index) => each.ask({ order: "saveProfile", file: fileOf(index) }, timeout)))
}

/** Passes `use` a function that starts a process of the program, or of another one. All of them are killed afterwards, or when the signal aborts. */
export const withWorkers = async <Order extends Named, Answers extends object, A>(
  { name, program, signal }: { readonly name: string; readonly program: string; readonly signal: AbortSignal },
  use: (spawn: (other?: string) => Worker<Order, Answers>) => Promise<A>
): Promise<A> => {
  const all: Array<Worker<Order, Answers>> = []
  const killAll = () => Promise.all(all.map((each) => each.kill()))
  const abort = (): void => void killAll()
  signal.addEventListener("abort", abort)
  try {
    return await use((other = program) => {
      signal.throwIfAborted()
      const worker = new Worker<Order, Answers>(node(other), {}, { name })
      all.push(worker)
      return worker
    })
  } finally {
    signal.removeEventListener("abort", abort)
    await killAll()
  }
}
