import { assert, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import { redis } from "@gc/harness/redis"
import * as Effect from "effect/Effect"
import { builds, passed, startProgram } from "../test/support/programs.ts"

it.live.each(builds)("the documented program withRegistries.ts passes with %s", (build) =>
  Effect.gen(function* () {
    const { ended } = yield* startProgram(build, "withRegistries.ts", (yield* postgres()).url, (yield* redis()).url)
    assert.deepStrictEqual(yield* ended, passed)
  })
)
