import type { Member } from "@gc/core/Member"
import type { Observer } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import * as Cache from "effect/Cache"
import * as Effect from "effect/Effect"
import * as Semaphore from "effect/Semaphore"
import type { KeySearch, Presences } from "./update.ts"

/** The number of answers that are cached. */
const capacity = 64

/** For how many milliseconds all open pages share a cached answer. */
const timeToLive = 1_000

/** The maximum number of queries at once. Each takes one of the 16 places that a node has for observers. */
const maxQueries = 2

/** The maximum number of presences in which a key is looked for. Each takes a query, so the answer is cached for longer. */
const maxSearched = 256
const searchLifetime = 5_000

/**
 * Creates two functions. `presences` fetches the totals of all presences, and the counts by member of one: the named one, or else
 * the first. `findKey` looks for a key in all of them.
 */
export const queryPresences = Effect.fnUntraced(function* (
  observer: Observer,
  members: () => ReadonlyArray<Member>,
  reached: ReadonlyMap<string, Peer>
) {
  const queries = yield* Semaphore.make(maxQueries)
  const ask = (query: { readonly name?: string; readonly key?: string }) =>
    Semaphore.withPermits(queries, 1)(Effect.suspend(() => observer.presences(members(), { ...query, reached })))
  const answers = yield* Cache.make({ capacity, timeToLive, lookup: ask })
  const search = Effect.fnUntraced(function* (key: string): Effect.fn.Return<KeySearch> {
    const all = yield* Cache.get(answers, {})
    const counts = yield* Effect.forEach(all.slice(0, maxSearched), ({ name }) => ask({ name, key }))
    const found = counts.flat().filter(({ participants }) => participants.some(({ hasKey }) => hasKey !== false))
    return { found, searched: counts.length, omitted: all.length - counts.length }
  })
  const searches = yield* Cache.make({ capacity, timeToLive: searchLifetime, lookup: search })
  const presences = Effect.fnUntraced(function* (given: string | undefined): Effect.fn.Return<Presences> {
    const all = yield* Cache.get(answers, {})
    const { name } = all.find((each) => each.name === given) ?? all[0] ?? {}
    const [chosen] = name === undefined ? [] : yield* Cache.get(answers, { name })
    return {
      all: all.map((each) => ({
        name: each.name,
        members: each.participants.length,
        counted: each.counted,
        entries: each.entries
      })),
      chosen
    }
  })
  return { presences, findKey: (key: string) => Cache.get(searches, key) }
})
