import { assert, it } from "@effect/vitest"
import { sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as TestClock from "effect/testing/TestClock"
import { type Host, hosts, scheduling } from "../support/schedules.ts"

const [hour, day, week] = [3_600_000, 86_400_000, 7 * 86_400_000]

/** Periods that begin on the first day of a month in 2027. The brief size has the two months in which the clocks change. */
const periods = sized(
  [3, 10].map((month) => ({ timeZone: "Europe/Berlin", month, months: 1 })),
  ["Europe/Berlin", "America/New_York"].map((timeZone) => ({ timeZone, month: 1, months: 12 }))
)

/** By default, the clock moves on once the fibers that it woke have run for a real second, which catching up can take on a busy machine. */
const patientClock = TestClock.layer({ warningDelay: "1 hour" })

it.effect.each(periods)(
  "a schedule with a deploy and a kill each week does every run and repeats only those that were killed: %j",
  ({ month, months, timeZone }) =>
    Effect.gen(function* () {
      const [from, to] = [Date.UTC(2027, month - 1, 1, 12), Date.UTC(2027, month - 1 + months, 1, 12)]
      const days = (to - from) / day
      /** The expressions, with the number of their runs. */
      const expressions = { "*/15 * * * *": days * 96, "30 2 * * *": days, "0 23 L * *": months }
      const world = yield* scheduling(new Date(from).toISOString())
      /** The next runs take a second, so that a fault meets them. */
      let isSlow = false
      const schedules = Object.entries(expressions).map(([cron, due], index) => ({
        name: `job${index}`,
        cron,
        due,
        stored: from,
        starts: new Map<number, number>(),
        ended: new Set<number>(),
        killed: 0,
        runsOn: undefined as Host | undefined
      }))
      const join = Effect.fnUntraced(function* (host: Host) {
        for (const each of schedules) {
          const options = { cron: each.cron, timeZone, lastRun: Effect.sync(() => each.stored) }
          const run = Effect.fnUntraced(function* (due: Date) {
            const at = due.getTime()
            assert.isAtMost(at, world.now(), "no run is early")
            each.starts.set(at, (each.starts.get(at) ?? 0) + 1)
            each.runsOn = host
            if (isSlow) yield* Effect.sleep("1 second")
            each.runsOn = undefined
            each.ended.add(at)
            // One run in twenty fails, and stores nothing.
            if ((yield* Random.next) >= 0.05) each.stored = at
          }, Effect.uninterruptible)
          yield* world.schedule(host, each.name, options, run)
        }
      })
      const replace = Effect.fnUntraced(function* (host: Host, how: "kill" | "stop") {
        for (const each of schedules) if (how === "kill" && each.runsOn === host) each.killed++
        yield* world.nodes[host][how]
        isSlow = false
        yield* world.pass(1)
        yield* world.restart(host)
        yield* join(host)
        yield* world.pass(2)
      })
      /** Moves the wall clock, and lets the leaders notice within their longest sleep. */
      const advance = Effect.fnUntraced(function* (millis: number) {
        world.jump(Math.max(0, Math.min(millis, to - world.now())))
        yield* world.pass(10)
      })
      /** Lets time pass until a run is in progress, and returns its host. */
      const duringRun = Effect.gen(function* () {
        isSlow = true
        world.jump(hour)
        while (schedules[0]?.runsOn === undefined) yield* world.pass(0.25)
        return schedules[0].runsOn
      })

      for (const host of hosts) yield* join(host)
      yield* world.pass(5)
      for (let faultAt = from + week / 2, isDeploy = true; world.now() < to;) {
        yield* advance(yield* Random.nextIntBetween(hour, 20 * hour))
        if (world.now() < faultAt || world.now() > to - 2 * hour) continue
        const leader = yield* duringRun
        if (isDeploy) for (const host of hosts) yield* replace(host, "stop")
        else yield* replace(leader, "kill")
        faultAt += week / 2
        isDeploy = !isDeploy
      }
      yield* world.pass(10)

      for (const { cron, due, ended, killed, starts } of schedules) {
        const repeated = [...starts.values()].reduce((sum, count) => sum + count - 1, 0)
        assert.deepStrictEqual({ cron, done: ended.size, repeated }, { cron, done: due, repeated: killed })
      }
      assert.isAtLeast(schedules[0]?.killed ?? 0, sized(4, 50))
    }).pipe(Effect.scoped, Effect.provide(patientClock), Random.withSeed(7))
)
