/** Checks in generated situations that every call ends or a log line says why it waits, and that no entity holds up another. */
import { afterAll, assert, describe, it } from "@effect/vitest"
import { isFull, seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { examine } from "./endings/judge.ts"
import { generateWorkflows } from "./endings/plans.ts"
import { generate, generateCalls, type Situation } from "./endings/situation.ts"

/** The seeds of rare situations from `generateCalls`. */
const rare = [
  1_310_256, // A node stops while its database hangs.
  1_420_428, // The reader of a persisted stream gives up while the entity moves.
  1_600_633, // A frozen node resumes a persisted stream that has moved.
  1_630_094, // A full node does nothing but fire timers for four minutes.
  1_900_004, // An entity is stopped while it reads a persisted stream.
  2_100_358 // A reply can't be stored while an entity works through more messages than its mailbox holds.
]

/** Seeds of `generateWorkflows`, each of which fails without one of the corrections to workflows. */
const telling = [
  61, 67, 70, 98, 161, 278, 996, 1_003, 1_015, 1_034, 1_112, 1_264, 1_798_855_700, 1_798_855_799, 1_798_855_848
]

describe("calls to entities and workflows keep their promise", () => {
  const excused: Record<string, number> = {}
  afterAll(() => {
    if (isFull) process.stdout.write(`How often each limit applied: ${JSON.stringify(excused, undefined, 2)}\n`)
  })

  const check = Effect.fnUntraced(function* (situation: Situation) {
    const { excuses, history, violations } = yield* examine(situation)
    for (const limit of excuses) excused[limit] = (excused[limit] ?? 0) + 1
    assert.deepStrictEqual(violations, [], JSON.stringify({ ...situation, faults: history.faults }))
  })

  it.live.each(seeds(`1-15,${rare.join()}`, `1-200,${rare.join()}`))("in the situation with the seed %i", (seed) =>
    check(rare.includes(seed) ? generateCalls(seed) : generate(seed))
  )

  it.live.each(seeds(`1-5,${telling.join()}`, `1-200,${telling.join()}`))(
    "with the compensations and cancellations of the seed %i",
    (seed) => check(generateWorkflows(seed))
  )
})
