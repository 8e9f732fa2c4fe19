import { once } from "node:events"
import { flushCompileCache } from "node:module"

/** Waits for a line on stdin. A process starts ahead of its turn, so that the rollout doesn't have to wait while it loads. */
export const awaitTurn = async (): Promise<void> => {
  flushCompileCache()
  await once(process.stdin, "data")
}
