/** Runs the server of the guide to plain Node as its reader does: from the tarballs, behind the manual's nginx configuration. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { manualConfiguration, nodeApp } from "./support/behindNginx.ts"
import { install } from "./support/packed.ts"
import { rollingDeploys } from "./support/rollingDeploys.ts"

it.live(
  "the plain Node guide's server from packed packages runs each POST once in a rolling deploy behind nginx",
  () =>
    Effect.gen(function* () {
      const app = { ...nodeApp, modules: yield* install }
      const { failures, lost, passedOn, repeated } = yield* rollingDeploys(app, manualConfiguration, 3_000)
      assert.deepStrictEqual(
        { failures, lost, passedOn, repeated },
        { failures: [], lost: 0, passedOn: 0, repeated: 0 }
      )
    }),
  600_000
)
