import { assert, describe, it } from "@effect/vitest"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Random from "effect/Random"
import * as TestClock from "effect/testing/TestClock"
import { advancing } from "../src/internal/advancing.ts"

type Run = (effect: Effect.Effect<void>) => Effect.Effect<void>

/** What `run` is documented to do. */
const stepByStep: Run = Effect.fnUntraced(function* (effect) {
  const fiber = yield* Effect.forkChild(effect, { startImmediately: true })
  while (fiber.pollUnsafe() === undefined) yield* TestClock.adjust(10)
  yield* Fiber.join(fiber)
})

const promise = Effect.promise(async () => {})

/** Runs fibers that sleep, yield and wait for promises at random, and returns when each of their actions has ended. */
const historyOf = (seed: number, runWith: (clock: Clock.Clock) => Run) =>
  Effect.gen(function* () {
    const history: Array<string> = []
    const note = (what: string) => Effect.map(Clock.currentTimeMillis, (now) => void history.push(`${now} ${what}`))
    const actor = Effect.fnUntraced(function* (name: string) {
      const actions: Array<Effect.Effect<void>> = []
      for (let index = 0; index < 8; index++) {
        const yields = Effect.replicateEffect(Effect.yieldNow, yield* Random.nextIntBetween(0, 12), { discard: true })
        actions.push(Effect.sleep(yield* Random.nextIntBetween(1, 300)))
        if (yield* Random.nextBoolean) actions.push(promise)
        actions.push(yields, note(name))
      }
      return { act: Effect.all(actions, { discard: true }) }
    })
    const run = runWith(yield* Clock.Clock)
    for (const name of ["a", "b"]) yield* Effect.forkChild((yield* actor(name)).act)
    yield* run((yield* actor("the effect")).act)
    yield* note("the end")
    return [...history]
  }).pipe(Random.withSeed(seed), Effect.provide(TestClock.layer()))

describe("run", () => {
  it.live("lets everything happen at the same virtual time as steps of 10 ms would", () =>
    Effect.gen(function* () {
      for (let seed = 0; seed < 20; seed++) {
        const expected = yield* historyOf(seed, () => stepByStep)
        assert.deepStrictEqual(yield* historyOf(seed, advancing), expected, `seed ${seed}`)
      }
    })
  )

  const stepsOf = Effect.fnUntraced(function* (effect: Effect.Effect<unknown>) {
    const clock = yield* TestClock.testClockWith(Effect.succeed)
    let steps = 0
    const counting: TestClock.TestClock = {
      ...clock,
      adjust: (duration) => Effect.map(clock.adjust(duration), () => void steps++)
    }
    yield* Effect.provideService(advancing(counting)(effect), Clock.Clock, counting)
    return steps
  })

  it.effect("merges the empty steps while the effect sleeps", ({ skip }) =>
    Effect.gen(function* () {
      skip(!("stateUnsafe" in (yield* Clock.Clock)), "before Effect 4.1.2, a test clock doesn't list its timers")
      assert.isBelow(yield* stepsOf(Effect.sleep("1 minute")), 600)
    })
  )

  it.effect("takes every step while the effect waits for something else, which may be real I/O", () =>
    Effect.map(stepsOf(Effect.timeoutOption(Effect.never, "1 second")), (steps) => assert.isAtLeast(steps, 100))
  )
})
