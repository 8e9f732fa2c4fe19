/** A process with two nodes of the Effect API, which share their caches. */
import * as ClusterCache from "@gc/cache"
import * as Effect from "effect/Effect"
import { capacity, valueOf } from "../../cache/workloads.ts"
import { serveCacheTurns } from "./cacheTurns.ts"
import { startEffectPair } from "./effectPair.ts"
import { setUp } from "./effectTurns.ts"

const pair = setUp(startEffectPair)

serveCacheTurns(async (name) => {
  const { caller, server } = await pair
  const open = ClusterCache.make(name, { lookup: (key) => Effect.succeed(valueOf(key)), capacity, maxAge: "1 hour" })
  await setUp(Effect.provide(open, server))
  const cache = await setUp(Effect.provide(open, caller))
  return {
    read: (keys) => Effect.runPromise(Effect.forEach(keys, (key) => cache.get(key), { discard: true })),
    write: (key) => Effect.runPromise(cache.change(key, Effect.void))
  }
})
