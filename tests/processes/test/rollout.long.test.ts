import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { rollOut } from "../src/rollout/rollout.ts"

const nodes = 20

/** Each of the 40 replacements waits for the one before it, which adds up on a busy machine. */
const timeout = 900_000

describe(`${nodes} nodes of release 0.1.0 with calls, topics, a presence and a schedule in both APIs`, () => {
  it.live(
    "are upgraded one by one and rolled back without a lost call, a silent loss, a down, or a repeated or skipped run",
    () =>
      Effect.gen(function* () {
        const { counts, violations } = yield* rollOut(nodes, "f3360b39")
        yield* Effect.log(counts)
        assert.deepStrictEqual(violations, [])
        assert.strictEqual(counts["processes"], 3 * nodes)
      }),
    timeout
  )
})
