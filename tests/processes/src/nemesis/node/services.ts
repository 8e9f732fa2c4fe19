/** Calls and presence, by the API of `@gc/node`. The node of the last release runs these too. */
import type { Cluster } from "@gc/node"
import * as Effect from "effect/Effect"
import type { CallOutcome, Id } from "../history.ts"
import { repeat } from "./member.ts"
import { by, write } from "./self.ts"

interface Numbered {
  readonly by: Id
  readonly n: number
}

export const call = (cluster: Cluster) => {
  cluster.serve<Numbered>("echo", (question) => {
    write({ is: "served", by, caller: question.by, n: question.n })
    return new Promise((resolve) => setTimeout(resolve, 200, question))
  })
  return repeat(500, (n) =>
    Effect.promise(async () => {
      const outcome = await cluster.call<Numbered>("echo", { by, n }, { timeout: 10_000 }).then(
        (answer): CallOutcome => (answer.by === by && answer.n === n ? "answered" : "wrong answer"),
        (error: { readonly mayHaveRun?: boolean }) => (error.mayHaveRun === false ? "has not run" : "may have run")
      )
      write({ is: "called", by, n, outcome })
    })
  )
}

const stateOf = (numbers: Iterable<number>): string => [...numbers].toSorted((one, other) => one - other).join(" ")

/** Publishes, updates and ends entries, one at a time, and records those of all members. */
export const publish = Effect.fnUntraced(function* (cluster: Cluster) {
  const presence = yield* Effect.promise(() => cluster.presence<Numbered>("numbers"))
  const publications = new Map<string, ReturnType<typeof presence.publish>>()
  const own = new Map<string, number>()
  return yield* repeat(1_500, (n) =>
    Effect.sync(() => {
      const key = `key-${n % 5}`
      const publication = publications.get(key)
      const ends = publication !== undefined && n % 3 === 0
      if (ends) own.delete(key)
      else own.set(key, n)
      write({ is: "published", by, state: stateOf(own.values()) })
      if (publication === undefined) publications.set(key, presence.publish(key, { by, n }))
      else if (ends) {
        publication.end()
        publications.delete(key)
      } else publication.update({ by, n })
      const numbers: Record<Id, Array<number>> = {}
      for (const { value } of presence.entries) (numbers[value.by] ??= []).push(value.n)
      const states = Object.fromEntries(Object.entries(numbers).map(([owner, all]) => [owner, stateOf(all)]))
      write({ is: "present", by, states })
    })
  )
})
