import { assert, describe, it } from "@effect/vitest"
import { Child, node } from "@gc/harness/Child"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { join } from "node:path"

/** The start and the last round may each take five minutes on a busy machine. */
const timeout = 720_000

const program = (path: string, ...args: ReadonlyArray<string>) => node(new URL(path, import.meta.url), ...args)

describe("npm run processes -- --only nemesis", () => {
  it.live(
    "finds no violation in a minute of random faults, nor in a second check of the recorded history",
    () =>
      Effect.gen(function* () {
        const logs = yield* folder
        const flags = ["--only", "nemesis", "--minutes", "1", "--seed", "1", "--logs", logs]
        // SIGTERM lets it remove its namespaces and its disk.
        const run = yield* Effect.acquireRelease(
          Effect.sync(() => new Child(program("../src/main.ts", ...flags))),
          (child) => Effect.promise(() => child.stop("SIGTERM", 30_000))
        )
        const { code, stderr, stdout } = yield* Effect.promise(() => run.ended)
        assert.strictEqual(code, 0, `${stderr}\n${stdout}`)
        assert.match(stdout, /\| violations .* 0 \| 0 +\| yes \|/)

        const recheck = yield* start(program("../src/nemesis/recheck.ts", join(logs, "history.jsonl")))
        const again = yield* recheck.ended
        assert.strictEqual(again.code, 0, again.stdout)
        const [, checks] = /\| checks +\|[ |]+(\d+)/.exec(stdout) ?? []
        assert.include(again.stdout, `\nchecks: ${checks}\nviolations: 0\n`)
      }),
    timeout
  )
})
