import * as Sqlite from "@effect/sql-sqlite-node/SqliteClient"
import { assert, describe, it } from "@effect/vitest"
import { Leader } from "@gc/core"
import { TestNodes } from "@gc/testkit"
import { Effect, Layer } from "effect"
import { KeyValueStore } from "effect/persistence"
import { TestClock } from "effect/testing"
import { readFileSync } from "node:fs"

const entriesOf = (file: string) =>
  Object.entries(
    JSON.parse(readFileSync(new URL(`../data/${file}`, import.meta.url), "utf8")) as Record<string, string>
  )

const recorded = entriesOf("schedule.json")

const StoreLive = Layer.provide(KeyValueStore.layerSql(), Sqlite.layer({ filename: ":memory:" }))

/** Runs a nightly report for 20 seconds from a time, and returns the runs that it did. */
const runFrom = Effect.fnUntraced(function* (time: string, work: Effect.Effect<void> = Effect.void) {
  yield* TestClock.setTime(Date.parse(time))
  const { nodes } = yield* TestNodes.make(["a"], { cluster: { cluster: "shop" } })
  const runs: Array<string> = []
  const options = { cron: "0 3 * * *", timeZone: "UTC", catchUp: "7 days", store: KeyValueStore.KeyValueStore } as const
  yield* nodes.a.build(
    Leader.layerSchedule("report", options, (due) =>
      Effect.andThen(
        Effect.sync(() => runs.push(due.toISOString())),
        work
      )
    )
  )
  yield* TestClock.adjust("20 seconds")
  return runs
})

describe("the last run that a schedule has stored", () => {
  it.effect("lets the schedule catch up on the runs after it", () =>
    Effect.gen(function* () {
      const store = yield* KeyValueStore.KeyValueStore
      for (const [key, value] of recorded) yield* store.set(key, value)
      const runs = yield* runFrom("2027-01-04T12:00:00Z")
      assert.deepStrictEqual(runs, ["2027-01-03T03:00:00.000Z", "2027-01-04T03:00:00.000Z"])
    }).pipe(Effect.provide(StoreLive))
  )

  it.effect("is still written in the same way, so that nodes of the last release can read it", () =>
    Effect.gen(function* () {
      const store = yield* KeyValueStore.KeyValueStore
      yield* runFrom("2027-01-02T02:59:50Z")
      const expected = [...recorded, ["gc/cron/shop/report", '{"cron":"0 3 * * *","timeZone":"UTC"}']] as const
      assert.strictEqual(yield* store.size, expected.length)
      for (const [key, value] of expected) assert.strictEqual(yield* store.get(key), value)
    }).pipe(Effect.provide(StoreLive))
  )
})

describe("the expression that a schedule has stored", () => {
  const expressions = entriesOf("cron.json")

  it.effect("keeps the schedule from catching up on the times before it replaced another", () =>
    Effect.gen(function* () {
      const store = yield* KeyValueStore.KeyValueStore
      for (const [key, value] of [...recorded, ...expressions]) yield* store.set(key, value)
      assert.deepStrictEqual(yield* runFrom("2027-01-04T12:00:00Z"), ["2027-01-04T03:00:00.000Z"])
    }).pipe(Effect.provide(StoreLive))
  )

  it.effect("is still written in the same way", () =>
    Effect.gen(function* () {
      const store = yield* KeyValueStore.KeyValueStore
      for (const [key, value] of recorded) yield* store.set(key, value)
      for (const [key] of expressions) yield* store.set(key, '{"cron":"0 3 2 * *","timeZone":"UTC"}')
      yield* runFrom("2027-01-03T12:00:00Z")
      // The node takes some milliseconds to start.
      for (const [key, value] of expressions)
        assert.strictEqual((yield* store.get(key))?.replace(/\d{3}}$/, "000}"), value)
    }).pipe(Effect.provide(StoreLive))
  )
})

describe("the deaths that a schedule has stored", () => {
  const deaths = entriesOf("deaths.json")

  it.effect.each([
    ["03:01:00", []],
    ["03:02:00", ["2027-01-03T03:00:00.000Z"]]
  ] as const)("pause the run for two minutes (restart at %s)", ([time, expected]) =>
    Effect.gen(function* () {
      const store = yield* KeyValueStore.KeyValueStore
      for (const [key, value] of [...recorded, ...deaths]) yield* store.set(key, value)
      assert.deepStrictEqual<unknown>(yield* runFrom(`2027-01-03T${time}Z`), expected)
    }).pipe(Effect.provide(StoreLive))
  )

  it.effect("are still written in the same way", () =>
    Effect.gen(function* () {
      const store = yield* KeyValueStore.KeyValueStore
      for (const [key, value] of [...recorded, ...deaths]) yield* store.set(key, value)
      yield* runFrom("2027-01-03T03:02:00Z", Effect.never)
      for (const [key] of deaths) assert.match((yield* store.get(key)) ?? "", /^3 17989453\d{5} busy$/)
    }).pipe(Effect.provide(StoreLive))
  )
})
