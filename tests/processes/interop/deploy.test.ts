import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { deploy } from "../src/deploy/deploy.ts"

/** Each replacement waits for the one before it, which adds up on a busy machine. */
const timeout = 600_000

describe("an app with calls, topics, a presence, a schedule, entities and workflows", () => {
  it.live(
    "is changed and rolled back without a wrong value, a failed call, or a workflow that is lost or repeated",
    () =>
      Effect.gen(function* () {
        const { counts, violations } = yield* deploy()
        yield* Effect.log(counts)
        assert.deepStrictEqual(violations.slice(0, 20), [])
        assert.isAbove(counts["loads that were cut short"], 0)
        assert.isAbove(counts["jobs that waited after the rollback"], 0)
      }),
    timeout
  )
})
