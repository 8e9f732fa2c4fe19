/** A process with two nodes of `@gc/node`, which share their caches. */
import { capacity, valueOf } from "../../cache/workloads.ts"
import { serveCacheTurns } from "./cacheTurns.ts"
import { startNodePair } from "./nodePair.ts"

const pair = startNodePair()

serveCacheTurns(async (name) => {
  const { receiver, sender } = await pair
  const options = { lookup: valueOf, capacity, maxAge: "1 hour" } as const
  await receiver.cache(name, options)
  const cache = await sender.cache(name, options)
  return {
    read: async (keys) => {
      for (const key of keys) await cache.get(key)
    },
    write: (key) => cache.change(key, () => {})
  }
})
