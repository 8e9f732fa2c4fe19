import { assert, describe, it } from "@effect/vitest"
import { versionOf } from "@gc/harness/released"
import * as Effect from "effect/Effect"
import { rollOut } from "../src/rollout/rollout.ts"

const nodes = 20

/** Each of the 40 replacements waits for the one before it, which adds up on a busy machine. */
const timeout = 900_000

const releases = (["f3360b39", "4b90bb2b"] as const).map((release) => [versionOf(release), release] as const)

describe.each(releases)(
  `${nodes} nodes of %s with calls, streams, topics, a presence, a schedule, entities and workflows`,
  (_, release) => {
    it.live(
      "are upgraded one by one and rolled back without a down, and without anything being lost, repeated or changed",
      () =>
        Effect.gen(function* () {
          const { counts, violations } = yield* rollOut(nodes, release)
          yield* Effect.log(counts)
          assert.deepStrictEqual(violations, [])
          assert.strictEqual(counts["processes"], 3 * nodes)
        }),
      timeout
    )
  }
)
