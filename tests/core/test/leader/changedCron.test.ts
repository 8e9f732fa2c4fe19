import { assert, describe, it } from "@effect/vitest"
import type * as Leader from "@gc/core/Leader"
import { keepSchedule } from "@gc/core/unstable/Features"
import * as Effect from "effect/Effect"
import { type Host, scheduling } from "../support/schedules.ts"

const nightly = "0 3 * * *"
const hourly = "0 * * * *"
const cronKey = "gc/cron/test/bills"

/** Servers whose schedule can have another expression each time that they start. Times have the form `03-20T12:00`. */
const servers = Effect.fnUntraced(function* (hasStore: boolean) {
  const world = yield* scheduling("2027-02-28T12:00:00Z")
  const values = new Map<string, string>()
  const broken = { get: false, set: false }
  const unlessBroken = <A>(method: "get" | "set", key: string, use: () => A) =>
    Effect.suspend(() => (broken[method] && key === cronKey ? Effect.fail("the database is down") : Effect.sync(use)))
  const store = Effect.succeed<Leader.Store>({
    get: (key) => unlessBroken("get", key, () => values.get(key)),
    set: (key, value) => unlessBroken("set", key, () => void values.set(key, value))
  })
  const runs: Array<string> = []
  const run = (due: Date) => Effect.sync(() => runs.push(due.toISOString().slice(5, 16)))
  const goTo = (time: string) => world.jump(Date.parse(`2027-${time}:00Z`) - world.now())
  const begin = Effect.fnUntraced(function* (host: Host, cron: string, timeZone = "UTC") {
    const kept = keepSchedule("bills", { cron, timeZone }, run, hasStore ? store : undefined)
    yield* world.on(host, Effect.scoped(Effect.andThen(kept, Effect.never)))
    yield* world.pass(15)
  })
  /** Restarts the only server at a time. */
  const restartAt = Effect.fnUntraced(function* (time: string, cron: string, timeZone?: string) {
    yield* world.nodes.a.stop
    goTo(time)
    yield* world.restart("a")
    yield* begin("a", cron, timeZone)
  })
  const warnings = () => world.warnings.filter((line) => line.includes("bills"))
  return { ...world, warnings, values, broken, runs, goTo, begin, restartAt }
})

describe("a changed expression on a single server with a store", () => {
  it.effect("doesn't repeat the month's invoices, however often the server restarts before the next run", () =>
    Effect.gen(function* () {
      const { restartAt, runs, warnings } = yield* servers(true)
      for (const time of ["02-28T13:00", "03-01T12:00"]) yield* restartAt(time, "0 3 1 * *")
      for (const time of ["03-20T12:00", "03-21T12:00", "04-15T12:00"]) yield* restartAt(time, "0 3 15 * *")
      assert.deepStrictEqual([runs, warnings()], [["03-01T03:00", "04-15T03:00"], []])
    })
  )

  it.effect("counts from the change if the old expression has never run", () =>
    Effect.gen(function* () {
      const { restartAt, runs } = yield* servers(true)
      yield* restartAt("03-01T04:00", nightly)
      yield* restartAt("03-01T15:20", hourly)
      yield* restartAt("03-01T16:10", hourly)
      assert.deepStrictEqual(runs, ["03-01T16:00"])
    })
  )

  it.effect("doesn't repeat the night's run in a new time zone", () =>
    Effect.gen(function* () {
      const { restartAt, runs } = yield* servers(true)
      for (const time of ["03-01T02:00", "03-01T04:00"]) yield* restartAt(time, nightly)
      for (const time of ["03-01T12:00", "03-02T09:00"]) yield* restartAt(time, nightly, "America/New_York")
      assert.deepStrictEqual(runs, ["03-01T03:00", "03-02T08:00"])
    })
  )

  it.effect("catches up from the first run that the old expression has missed in an outage", () =>
    Effect.gen(function* () {
      const { restartAt, runs } = yield* servers(true)
      yield* restartAt("03-01T00:30", nightly)
      yield* restartAt("03-01T04:30", hourly)
      assert.deepStrictEqual(runs, ["03-01T03:00", "03-01T04:00"])
    })
  )

  it.effect("doesn't run the times in between when the change is rolled back", () =>
    Effect.gen(function* () {
      const { restartAt, runs } = yield* servers(true)
      yield* restartAt("03-01T04:30", hourly)
      yield* restartAt("03-01T04:40", nightly)
      yield* restartAt("03-01T09:30", hourly)
      assert.deepStrictEqual(runs, [])
    })
  )

  it.effect("starts no run while the stored expression can't be read", () =>
    Effect.gen(function* () {
      const { broken, goTo, pass, restartAt, runs } = yield* servers(true)
      yield* restartAt("03-01T04:00", nightly)
      broken.get = true
      yield* restartAt("03-01T15:20", hourly)
      goTo("03-01T16:10")
      yield* pass(10)
      assert.deepStrictEqual(runs, [])
      broken.get = false
      yield* pass(30)
      assert.deepStrictEqual(runs, ["03-01T16:00"])
    })
  )

  it.effect("does its runs while the expression can't be stored, and stores it later", () =>
    Effect.gen(function* () {
      const { broken, goTo, pass, restartAt, runs, values } = yield* servers(true)
      yield* restartAt("03-01T04:00", nightly)
      broken.set = true
      yield* restartAt("03-01T15:20", hourly)
      goTo("03-01T16:10")
      yield* pass(10)
      assert.deepStrictEqual(runs, ["03-01T16:00"])
      broken.set = false
      yield* pass(30)
      assert.include(values.get(cronKey), hourly)
    })
  )

  it.effect.each([
    "2027-03-01T03:00:00.000Z",
    '{"cron":"often","timeZone":"UTC"}',
    '{"cron":"0 3 * * *","timeZone":"Mars"}'
  ])("warns about the value %s, and leaves it alone", (value) =>
    Effect.gen(function* () {
      const { restartAt, runs, values, warnings } = yield* servers(true)
      yield* restartAt("03-01T02:00", nightly)
      values.set(cronKey, value)
      yield* restartAt("03-01T04:00", nightly)
      assert.deepStrictEqual([runs, values.get(cronKey), warnings().length], [["03-01T03:00"], value, 1])
      assert.include(warnings()[0], "which is not an expression")
    })
  )

  it.effect("ignores a time of the change that is in the future", () =>
    Effect.gen(function* () {
      const { restartAt, runs, values } = yield* servers(true)
      yield* restartAt("03-01T02:00", nightly)
      values.set(cronKey, JSON.stringify({ cron: nightly, timeZone: "UTC", since: Date.parse("2031-01-01") }))
      yield* restartAt("03-01T04:00", nightly)
      assert.deepStrictEqual(runs, ["03-01T03:00"])
    })
  )
})

describe.each([true, false])("a changed expression in a rolling deploy (with a store: %s)", (hasStore) => {
  it.effect.each(["stop", "kill"] as const)("runs no past time after a %s of the old leader", (how) =>
    Effect.gen(function* () {
      const { begin, goTo, nodes, pass, runs, warnings } = yield* servers(hasStore)
      goTo("03-01T02:00")
      yield* begin("a", nightly)
      for (const time of ["03-01T03:01", "03-01T15:20"]) {
        goTo(time)
        yield* pass(15)
      }
      yield* begin("b", hourly)
      yield* nodes.a[how]
      yield* pass(15)
      goTo("03-01T16:01")
      yield* pass(15)
      assert.deepStrictEqual([runs, warnings()], [["03-01T03:00", "03-01T16:00"], []])
    })
  )
})
