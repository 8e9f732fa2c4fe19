import { assert, it } from "@effect/vitest"
import { clientOf, postgres } from "@gc/harness/postgres"
import { Effect } from "effect"
import { makeDecide } from "../test/support/workflowsGuide.ts"

it.live.each([true, false])(
  "the strict deadline returns its first decision to every caller on PostgreSQL: %s",
  (first) =>
    Effect.gen(function* () {
      const decide = yield* makeDecide(clientOf((yield* postgres()).url))
      assert.deepStrictEqual(yield* Effect.forEach([first, !first], decide), [first, first])
    })
)
