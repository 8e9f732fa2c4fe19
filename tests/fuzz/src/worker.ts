/** The thread of `Watched`. It shares each input before the parser gets it. */
import { parentPort, workerData } from "node:worker_threads"
import { runBatch } from "./batch.ts"
import type { Parser } from "./parser.ts"
import type { Job, Shared } from "./watched.ts"

const { input, progress, table } = workerData as Shared
const { parsers } = (await import(table)) as { readonly parsers: ReadonlyArray<Parser> }

const share = (bytes: Buffer): void => {
  progress[1] = bytes.copy(input)
  Atomics.add(progress, 0, 1)
}

parentPort?.on("message", ({ count, name, seed }: Job) => {
  const parser = parsers.find((each) => each.name === name) as Parser
  void runBatch(parser, seed, count, share).then((outcome) => parentPort?.postMessage(outcome))
})
