import { assert, it } from "@effect/vitest"
import { postgres } from "@gc/harness/postgres"
import * as Effect from "effect/Effect"
import { timeout } from "../test/support/command.ts"
import { program, redis } from "./stored.ts"

it.live(
  "a program written against 0.0.2 runs, with PostgreSQL and Redis",
  () =>
    Effect.gen(function* () {
      const env = {
        COMPAT_POSTGRES: (yield* postgres()).url,
        COMPAT_REDIS: (yield* redis).url
      }
      const { ended } = yield* program("main2", [], env)
      assert.deepStrictEqual(yield* ended, { code: 0, signal: null, stdout: "compat ok\n", stderr: "" })
    }),
  timeout
)
