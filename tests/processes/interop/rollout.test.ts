import { assert, describe, it } from "@effect/vitest"
import { lastRelease } from "@gc/harness/lastRelease"
import { sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import { wirings } from "../src/rollout/history.ts"
import { rollOut } from "../src/rollout/rollout.ts"

const nodes = sized(6, 20)

/** Each replacement waits for the one before it, which adds up on a busy machine. */
const timeout = 900_000

describe.each(wirings)(`${nodes} nodes of ${lastRelease.version} with %s, under every kind of traffic`, (wiring) => {
  it.live(
    "are upgraded one by one and rolled back without a down, and without anything being lost, repeated or changed",
    () =>
      Effect.gen(function* () {
        const { counts, violations } = yield* rollOut(nodes, wiring)
        process.stdout.write(`The rollout of ${nodes} nodes with ${wiring}: ${JSON.stringify(counts)}\n`)
        assert.deepStrictEqual(violations, [])
        assert.strictEqual(counts["processes"], 3 * nodes)
      }),
    timeout
  )
})
