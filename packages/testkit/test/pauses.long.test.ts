import { assert, describe, it } from "@effect/vitest"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import { stat } from "node:fs/promises"
import { vi } from "vitest"
import { within } from "../src/suites/internal/check.ts"
import { repeatIfPaused } from "../src/suites/internal/pauses.ts"

/** Blocks the event loop, which is how a pause looks from inside the process. */
const pause = (millis: number) =>
  Effect.sync(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, millis))

describe("the timeout of a check", () => {
  it.live("does not count a pause of the process", () => {
    const read = Effect.promise(() => stat(import.meta.dirname))
    return within(Duration.seconds(2), "reading", Effect.all([read, pause(2_100), read, read]))
  })

  it.live("ends an effect that hangs", () =>
    Effect.map(Effect.exit(within(Duration.millis(250), "hanging", Effect.never)), (exit) =>
      assert.include(String(exit), "hanging: timed out after 250ms")
    )
  )
})

describe("repeatIfPaused", () => {
  const attemptsOf = Effect.fnUntraced(function* (check: (attempt: number) => Effect.Effect<unknown>) {
    let attempts = 0
    const exit = yield* Effect.exit(repeatIfPaused(Effect.suspend(() => check(++attempts))))
    return { attempts, passes: Exit.isSuccess(exit) }
  })
  const failAfterPause = Effect.andThen(pause(700), Effect.die("late"))

  it.live("repeats a check that failed after a pause", () =>
    Effect.map(
      attemptsOf((attempt) => (attempt === 1 ? failAfterPause : Effect.void)),
      (result) => assert.deepStrictEqual(result, { attempts: 2, passes: true })
    )
  )

  it.live("fails a check that blocks the event loop in every attempt", () =>
    Effect.map(
      attemptsOf(() => failAfterPause),
      (result) => assert.deepStrictEqual(result, { attempts: 3, passes: false })
    )
  )

  it.live("does not repeat a check that failed without a pause", ({ onTestFinished }) => {
    // The clock stands still, so that a real pause cannot change the result.
    const clock = vi.spyOn(performance, "now").mockReturnValue(0)
    onTestFinished(() => clock.mockRestore())
    return Effect.map(
      attemptsOf(() => Effect.die("wrong")),
      (result) => assert.deepStrictEqual(result, { attempts: 1, passes: false })
    )
  })
})
