import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { pipe } from "effect/Function"
import * as Logger from "effect/Logger"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import * as Discovery from "../../src/discovery/Discovery.ts"
import { collect, found, record, scripted, type Step } from "../support/lookups.ts"

const forever: Step = [0, "waits"]

const neverRun = Discovery.make({
  name: "b",
  looks: () => {
    throw new Error("the fallback was run")
  }
})

describe("Discovery.orElse", () => {
  it.effect("returns the lookups of the first source, and does not run the second, while the first succeeds", () =>
    Effect.gen(function* () {
      const a = scripted("a", [[0, ["c@rosa"]], [10, ["d@rosa"]], forever])
      const { lines } = yield* record(Discovery.orElse(a, neverRun))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, ["0 a|b: c@rosa", "10 a|b: d@rosa"])
    })
  )

  it.effect("returns the lookups of the second source while the first fails", () =>
    Effect.gen(function* () {
      const a = scripted("a", [
        [0, ["c@rosa"]],
        [10, "failed"],
        [10, "failed"],
        [10, ["d@rosa"]],
        [10, "failed"],
        forever
      ])
      const b = scripted("b", [[5, ["e@rosa"]], [10, ["f@rosa"]], [10, ["g@rosa"]], forever])
      const { lines } = yield* record(Discovery.orElse(a, b))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, [
        "0 a|b: c@rosa",
        "10 a|b: ! discovery a: no answer",
        "15 a|b: e@rosa",
        "25 a|b: f@rosa",
        "30 a|b: d@rosa",
        "40 a|b: g@rosa"
      ])
    })
  )

  it.effect("counts a break as a failure, and restarts the source", () =>
    Effect.gen(function* () {
      const a = scripted("a", [[0, "breaks"]], [[0, ["c@rosa"]], forever])
      const { lines } = yield* record(Discovery.orElse(a, scripted("b", [[0, ["d@rosa"]], forever])))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, ["0 a|b: ! discovery a: no answer", "0 a|b: d@rosa", "250 a|b: c@rosa"])
    })
  )

  it.effect("continues after the second source has ended, because the first may recover", () =>
    Effect.gen(function* () {
      const a = scripted("a", [[0, "failed"], [1000, ["c@rosa"]], forever])
      const { lines } = yield* record(Discovery.orElse(a, scripted("b", [[0, ["d@rosa"]]])))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, ["0 a|b: ! discovery a: no answer", "0 a|b: d@rosa", "1000 a|b: c@rosa"])
    })
  )

  it.effect("ends when the first source ends after a successful lookup, and stops the second", () =>
    Effect.gen(function* () {
      const log: Array<string> = []
      const b = Discovery.make({
        name: "b",
        looks: () => Stream.never.pipe(Stream.ensuring(Effect.sync(() => log.push("withdrawn"))))
      })
      const { lines } = yield* record(
        Discovery.orElse(
          scripted("a", [
            [0, "failed"],
            [10, ["c@rosa"]]
          ]),
          b
        )
      )
      yield* TestClock.adjust(10)
      assert.deepStrictEqual(lines, ["0 a|b: ! discovery a: no answer", "10 a|b: c@rosa", "10 end"])
      assert.deepStrictEqual(log, ["withdrawn"])
    })
  )

  it.effect("ends with the second source if the first ended without a successful lookup", () =>
    Effect.gen(function* () {
      const b = scripted("b", [[10, ["c@rosa"]]])
      const failing = yield* record(Discovery.orElse(scripted("a", [[0, "failed"]]), b))
      const silent = yield* record(Discovery.orElse(scripted("a", []), b))
      yield* TestClock.adjust(20)
      assert.deepStrictEqual(failing.lines, ["0 a|b: ! discovery a: no answer", "10 a|b: c@rosa", "10 end"])
      assert.deepStrictEqual(silent.lines, ["10 a|b: c@rosa", "10 end"])
    })
  )

  it.effect("fails while both sources fail", () =>
    Effect.gen(function* () {
      const a = scripted("a", [[0, "failed"], forever])
      const b = scripted("b", [[0, "failed"], [10, ["c@rosa"]], [10, "failed"], forever])
      const { lines } = yield* record(Discovery.orElse(a, b))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, [
        "0 a|b: ! discovery a: no answer",
        "0 a|b: ! discovery b: no answer",
        "10 a|b: c@rosa",
        "20 a|b: ! discovery b: no answer"
      ])
    })
  )

  it.effect("treats a merged source as one: it returns the union, and fails only if all of its sources fail", () =>
    Effect.gen(function* () {
      const a = Discovery.merge(
        scripted("a", [[0, ["c@rosa", "d@rosa"]], [10, "failed"], forever]),
        scripted("a", [[0, ["d@rosa"]], [20, "failed"], forever])
      )
      const { lines } = yield* record(Discovery.orElse(a, scripted("b", [[0, ["e@rosa"]], forever])))
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(lines, [
        "0 a+a#2|b: c@rosa d@rosa",
        "0 a+a#2|b: c@rosa d@rosa",
        "20 a+a#2|b: ! discovery a#2: no answer",
        "20 a+a#2|b: e@rosa"
      ])
    })
  )

  it.effect("counts an empty set of the first source as a success", () =>
    Effect.gen(function* () {
      const lookups = yield* collect(Discovery.orElse(Discovery.empty, neverRun))
      assert.deepStrictEqual(lookups, [{ _tag: "Peers", source: "empty|b", peers: [] }])
    })
  )

  it.effect("counts as one source in a merge", () =>
    Effect.gen(function* () {
      const either = pipe(scripted("a", [[0, "failed"]]), Discovery.orElse(scripted("b", [[0, ["c@rosa"]]])))
      const merged = Discovery.merge(either, scripted("d", [[0, ["e@rosa"]]]))
      assert.deepStrictEqual(
        merged.sources?.map(({ name }) => name),
        ["a|b", "d"]
      )
      const { lines } = yield* record(merged)
      assert.sameMembers(lines, ["0 a|b: ! discovery a: no answer", "0 a|b: c@rosa", "0 d: e@rosa", "0 end"])
    })
  )

  it.effect("runs the finalizers of both sources when its reader stops", () =>
    Effect.gen(function* () {
      const log: Array<string> = []
      const announcing = (name: string, lookup: Discovery.Lookup) =>
        Discovery.make({
          name,
          looks: () =>
            Stream.concat(Stream.succeed(lookup), Stream.never).pipe(
              Stream.ensuring(Effect.sync(() => log.push(`${name} withdraws`)))
            )
        })
      const failing = Discovery.unknown(
        new Discovery.DiscoveryError({ source: "a", reason: new Discovery.LookupFailed({ detail: "no" }) })
      )
      const { fiber } = yield* record(Discovery.orElse(announcing("a", failing), announcing("b", found("c@rosa"))))
      yield* Fiber.interrupt(fiber)
      assert.sameMembers(log, ["a withdraws", "b withdraws"])
    })
  )

  it.effect("can run twice at once without shared state", () =>
    Effect.gen(function* () {
      const a = Discovery.make({ name: "a", looks: () => Stream.fail(failure) })
      const either = Discovery.orElse(a, scripted("b", [[0, ["c@rosa"]], forever], [[10, ["d@rosa"]], forever]))
      const first = yield* record(either)
      const second = yield* record(either)
      yield* TestClock.adjust(10)
      assert.deepStrictEqual(first.lines, ["0 a|b: ! discovery a: no", "0 a|b: c@rosa"])
      assert.deepStrictEqual(second.lines, ["0 a|b: ! discovery a: no", "10 a|b: d@rosa"])
    })
  )
})

const failure = new Discovery.DiscoveryError({ source: "a", reason: new Discovery.LookupFailed({ detail: "no" }) })

describe("the log of Discovery.orElse", () => {
  const works: Step = [1_000, []]
  const fails: Step = [1_000, "failed"]
  const repeat = (count: number, ...steps: ReadonlyArray<Step>) => Array.from({ length: count }, () => steps).flat()

  it.effect.each([
    { rule: "leaves the first outage to the node", steps: repeat(100, fails), seconds: [] },
    { rule: "has one warning for a later outage", steps: [fails, works, ...repeat(100, fails)], seconds: [3] },
    { rule: "has one warning a minute while a source flaps", steps: repeat(70, fails, works), seconds: [3, 63, 123] },
    {
      rule: "catches up on a lasting outage that began soon after a warning",
      steps: [...repeat(2, fails, works), ...repeat(150, fails)],
      seconds: [3, 63]
    }
  ])("$rule", ({ seconds, steps }) =>
    Effect.gen(function* () {
      const warnings: Array<{ second: number; text: string }> = []
      const logger = Logger.make(({ date, logLevel, message }) => {
        if (logLevel === "Warn") warnings.push({ second: Math.round(date.getTime() / 1_000), text: String(message) })
      })
      const source = Discovery.orElse(scripted("a", [...steps, forever]), scripted("b", [[0, []], forever]))
      yield* Effect.provide(record(source), Logger.layer([logger]))
      yield* TestClock.adjust("5 minutes")
      assert.deepStrictEqual(
        warnings.map(({ second }) => second),
        seconds
      )
      for (const { text } of warnings) assert.include(text, "no answer")
    })
  )
})
