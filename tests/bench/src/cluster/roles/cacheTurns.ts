/** The operations on a full cache, which are the same for both APIs. */
import { setImmediate as nextTurn } from "node:timers/promises"
import { allKeys, evictedKeys, oneKey } from "../../cache/workloads.ts"
import { type Batch, calling, serveTurns } from "./turns.ts"

/** A cache that is open on two nodes, as one of them uses it. */
export interface OpenCache {
  readonly read: (keys: ReadonlyArray<string>) => Promise<void>
  readonly write: (key: string) => Promise<void>
}

export type Kind = "hit" | "popularHit" | "miss" | "write"

const readsPerBatch = 1_000

/** A batch that reads the next keys of a sequence, and starts again at its end. */
const reading = ({ read }: OpenCache, keys: ReadonlyArray<string>): Batch => {
  const repeatedKeys = [...keys, ...keys]
  let next = 0
  const work = async (): Promise<void> => {
    await read(repeatedKeys.slice(next, next + readsPerBatch))
    next = (next + readsPerBatch) % keys.length
    // Without turns of the event loop, the node would stop hearing from its peer, and look up every read.
    await nextTurn()
  }
  return [readsPerBatch, work]
}

/** A batch of writes. As in a server, each caller waits for a turn of the event loop before its next one. */
const writing = ({ write }: OpenCache): Batch => {
  let made = 0
  return calling(512, async () => {
    await write(allKeys[made++ % allKeys.length] as string)
    await nextTurn()
  })
}

const batchOf = async (kind: Kind, cache: OpenCache): Promise<Batch> => {
  await cache.read(kind === "miss" ? evictedKeys : allKeys)
  if (kind === "write") return writing(cache)
  return reading(cache, { hit: allKeys, popularHit: oneKey, miss: evictedKeys }[kind])
}

/** Each kind gets a cache of its own, so that misses and writes don't remove the values for the hits. */
export const serveCacheTurns = (open: (name: string) => Promise<OpenCache>): void => {
  const batches = new Map<Kind, Batch>()
  serveTurns(async (kind: Kind) => {
    const batch = batches.get(kind) ?? (await batchOf(kind, await open(kind)))
    batches.set(kind, batch)
    return batch
  })
}
