import type { Member } from "@gc/core/Member"
import type { Observer } from "@gc/core/Observer"
import type { Peer } from "@gc/core/Peer"
import * as Cache from "effect/Cache"
import * as Effect from "effect/Effect"
import * as Semaphore from "effect/Semaphore"
import type { Presences } from "./update.ts"

/** The number of answers that are cached. */
const capacity = 64

/** For how many milliseconds all open pages share a cached answer. */
const timeToLive = 1_000

/** The maximum number of queries at once. Each takes one of the 16 places that a node has for observers. */
const maxQueries = 2

/**
 * Creates a function that fetches the totals of all presences, and the counts by member of one: the named one, or else
 * the first.
 */
export const queryPresences = Effect.fnUntraced(function* (
  observer: Observer,
  members: () => ReadonlyArray<Member>,
  reached: ReadonlyMap<string, Peer>
) {
  const queries = yield* Semaphore.make(maxQueries)
  const answers = yield* Cache.make({
    capacity,
    timeToLive,
    lookup: (query: { readonly name?: string; readonly key?: string | undefined }) =>
      Semaphore.withPermits(queries, 1)(Effect.suspend(() => observer.presences(members(), { ...query, reached })))
  })
  return Effect.fnUntraced(function* (given: string | undefined, key: string | undefined): Effect.fn.Return<Presences> {
    const all = yield* Cache.get(answers, {})
    const { name } = all.find((each) => each.name === given) ?? all[0] ?? {}
    const [chosen] = name === undefined ? [] : yield* Cache.get(answers, { name, key })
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
})
