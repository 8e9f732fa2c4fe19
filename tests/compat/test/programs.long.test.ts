/** The programs also run with the last release, which shows that they ask for nothing that it lacked. */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { builds, passed, startProgram } from "./support/programs.ts"

const files = ["withEffect.ts", "withPromises.ts", "withPlugins.ts", "withRequire.cjs", "withCommands.ts"]

describe.each(builds)("with %s", (build) => {
  it.live.each(files)("the documented program %s passes", (file) =>
    Effect.gen(function* () {
      const { ended } = yield* startProgram(build, file)
      assert.deepStrictEqual(yield* ended, passed)
    })
  )
})
