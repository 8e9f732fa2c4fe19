/** Runs batches in a worker thread, and ends it if a parser hangs or fills the heap. */
import { Worker } from "node:worker_threads"
import { noCounts, type Outcome } from "./batch.ts"

export interface Job {
  readonly name: string
  readonly seed: number
  readonly count: number
}

export interface Shared {
  /** The URL of a module that exports `parsers`. */
  readonly table: string
  /** The number of inputs so far, and the length of the current one. */
  readonly progress: Int32Array
  readonly input: Uint8Array
}

const maxHeapMb = 256

export class Watched {
  readonly #shared: Shared
  readonly #hangSeconds: number
  #worker: Worker | undefined

  constructor(table: URL, hangSeconds: number) {
    const progress = new Int32Array(new SharedArrayBuffer(8))
    this.#shared = { table: table.href, progress, input: new Uint8Array(new SharedArrayBuffer(2 ** 20)) }
    this.#hangSeconds = hangSeconds
  }

  async run(job: Job): Promise<Outcome> {
    const { input, progress } = this.#shared
    progress.fill(0)
    const worker = (this.#worker ??= new Worker(new URL("worker.ts", import.meta.url), {
      workerData: this.#shared,
      resourceLimits: { maxOldGenerationSizeMb: maxHeapMb }
    }))
    const { promise, resolve } = Promise.withResolvers<Outcome | string>()
    const onError = (error: Error): void => resolve(error.stack ?? error.message)
    // Counts ticks, so that a suspended machine is not taken for a hang. Loading the table may take longer.
    let [seen, ticks] = [0, 0]
    const watchdog = setInterval(() => {
      const inputs = Atomics.load(progress, 0)
      ticks = inputs === seen ? ticks + 1 : 0
      seen = inputs
      if (ticks >= (inputs === 0 ? 120 : this.#hangSeconds)) resolve(`no result for ${ticks} s`)
    }, 1_000)
    worker.once("message", resolve).once("error", onError).postMessage(job)
    const outcome = await promise
    clearInterval(watchdog)
    worker.off("error", onError)
    if (typeof outcome !== "string") return outcome
    await this.close()
    return { counts: noCounts(), failure: { input: input.slice(0, progress[1]), problem: outcome } }
  }

  async close(): Promise<void> {
    await this.#worker?.terminate()
    this.#worker = undefined
  }
}
