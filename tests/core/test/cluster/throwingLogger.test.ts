import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import { TestNodes } from "@gc/testkit"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as TestClock from "effect/testing/TestClock"
import { runSchedule } from "../support/schedules.ts"

const throwing = Logger.layer([
  Logger.make(() => {
    throw new Error("the disk is full")
  })
])

describe("with a logger that throws at every line", () => {
  it.effect("nodes join, and report a member that has crashed", () =>
    Effect.gen(function* () {
      const { nodes } = yield* TestNodes.make(["a", "b"])
      const own = yield* nodes.a.build(Layer.effectContext(Effect.context<Cluster.Cluster>()))
      const members = Effect.provide(
        Cluster.Cluster.use((cluster) => cluster.members),
        own
      )
      yield* TestClock.adjust("1 second")
      assert.lengthOf(yield* members, 2)
      yield* nodes.b.kill
      yield* TestClock.adjust("1 minute")
      assert.lengthOf(yield* members, 1)
    }).pipe(Effect.provide(throwing))
  )

  it.effect("a job that has failed starts again", () =>
    Effect.gen(function* () {
      let starts = 0
      const job = Effect.suspend(() => Effect.fail(`start ${++starts} has failed`))
      const { nodes } = yield* TestNodes.make(["a"])
      yield* nodes.a.build(Layer.provide(Leader.layer("mail", job), throwing))
      yield* TestClock.adjust("1 minute")
      assert.isAbove(starts, 2)
    })
  )

  it.effect("a schedule runs after the warning that its last run doesn't match its cron expression", () =>
    Effect.gen(function* () {
      let last = 7_000
      const options = { cron: "*/5 * * * * *", lastRun: Effect.sync(() => last) }
      const schedule = runSchedule("mail", options, (due) => Effect.sync(() => (last = due.getTime())))
      const { nodes } = yield* TestNodes.make(["a"])
      yield* TestClock.setTime(8_000)
      yield* nodes.a.build(Layer.provide(Layer.effectDiscard(Effect.forkScoped(schedule)), throwing))
      yield* TestClock.setTime(61_000)
      assert.strictEqual(last, 60_000)
    })
  )
})
