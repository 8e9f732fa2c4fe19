import { assert, describe, it } from "@effect/vitest"
import * as Leader from "@gc/core/Leader"
import * as Observer from "@gc/core/Observer"
import * as Effect from "effect/Effect"
import * as References from "effect/References"
import { scheduling } from "../support/schedules.ts"

const noon = "2027-05-12T12:00:00Z"

const world = Effect.map(scheduling(noon), (made) => ({
  ...made,
  /** The hosts on which a metric has a series. */
  hostsOf: (name: string) => Effect.map(made.metric(name), (all) => all.map((line) => line[0]))
}))

const leaderless = "gc_job_leaderless_since_timestamp_seconds"
const failed = "gc_job_failed_timestamp_seconds"

describe("the metric of jobs without a leader", () => {
  it.effect.each(["kill", "stop"] as const)(
    "shows a job on nodes that aren't candidates, after a %s of the last one",
    (how) =>
      Effect.gen(function* () {
        const { hostsOf, nodes, on, pass, restart } = yield* world
        yield* on("c", Leader.run("outbox", Effect.never))
        yield* pass(10)
        assert.deepStrictEqual(yield* hostsOf(leaderless), [])
        yield* nodes.c[how]
        yield* pass(600)
        assert.includeMembers(yield* hostsOf(leaderless), ["a", "b"])
        yield* restart("c")
        yield* on("c", Leader.run("outbox", Effect.never))
        yield* pass(10)
        assert.deepStrictEqual(yield* hostsOf(leaderless), [])
      })
  )

  it.effect.each(["kill", "stop"] as const)("keeps a job through a %s and a restart of each other node", (how) =>
    Effect.gen(function* () {
      const { hostsOf, nodes, on, pass, restart } = yield* world
      yield* on("c", Leader.run("outbox", Effect.never))
      yield* pass(10)
      yield* nodes.c[how]
      for (const host of ["a", "b"] as const) {
        yield* pass(15)
        yield* nodes[host][how]
        yield* restart(host)
      }
      yield* pass(15)
      const listed = Effect.map(nodes.a.cluster.members, (all) => all.filter(({ metadata }) => "gc.lost" in metadata))
      assert.includeMembers(yield* hostsOf(leaderless), ["a", "b"])
      assert.lengthOf(yield* listed, 1)
      yield* restart("c")
      yield* pass(65)
      assert.deepStrictEqual(yield* hostsOf(leaderless), [])
      assert.lengthOf(yield* listed, 0)
    })
  )

  it.effect("drops a job that a deploy has removed", () =>
    Effect.gen(function* () {
      const { hostsOf, nodes, on, pass, restart } = yield* world
      yield* on("c", Leader.run("outbox", Effect.never))
      yield* pass(10)
      yield* nodes.c.stop
      yield* restart("c")
      yield* pass(30)
      assert.deepStrictEqual(yield* hostsOf(leaderless), ["a", "b", "c"])
      yield* pass(35)
      assert.deepStrictEqual(yield* hostsOf(leaderless), [])
    })
  )
})

describe("the metric of failing jobs", () => {
  it.effect("has the time of a job's last error, until the job has worked for a minute", () =>
    Effect.gen(function* () {
      const { metric, on, pass } = yield* world
      const errors: Array<number> = []
      const job = Effect.clockWith((clock) => {
        if (errors.length === 3) return Effect.never
        errors.push(clock.currentTimeMillisUnsafe())
        return Effect.fail("the database is down")
      })
      yield* on("a", Leader.run("backup", job))
      yield* pass(30)
      // The job reads the wall clock of the test, which is ahead of the node's.
      const [line = ""] = yield* metric(failed)
      assert.closeTo(Number(line.slice(2)), ((errors[2] ?? 0) - Date.parse(noon)) / 1_000, 0.5)
      yield* pass(60)
      assert.deepStrictEqual(yield* metric(failed), [])
    }).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
  )

  it.effect("doesn't outlast its node, so that a process that joins again raises no alert", () =>
    Effect.gen(function* () {
      const { hostsOf, nodes, on, pass, schedule } = yield* world
      yield* schedule("a", "report", { cron: "* * * * *" }, () => Effect.fail("the database is down"))
      yield* on("a", Leader.run("backup", Effect.fail("the database is down")))
      yield* pass(70)
      assert.deepStrictEqual(yield* hostsOf(failed), ["a", "a"])
      yield* nodes.a.stop
      yield* pass(120)
      assert.deepStrictEqual(yield* hostsOf(failed), [])
    }).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
  )

  it.effect("shows a schedule from a failed run until the next successful one", () =>
    Effect.gen(function* () {
      const { hostsOf, pass, schedule } = yield* world
      yield* schedule("a", "report", { cron: "*/5 * * * *" }, (due) =>
        due.getUTCMinutes() === 5 ? Effect.fail("the database is down") : Effect.void
      )
      yield* pass(9 * 60)
      assert.deepStrictEqual(yield* hostsOf(failed), ["a"])
      yield* pass(2 * 60)
      assert.deepStrictEqual(yield* hostsOf(failed), [])
    }).pipe(Effect.provideService(References.MinimumLogLevel, "None"))
  )
})

describe("a schedule whose last run has failed", () => {
  const failing = Effect.fnUntraced(function* (hosts: ReadonlyArray<"a" | "b" | "c">) {
    const made = yield* world
    let isBroken = true
    const run = () => Effect.suspend(() => (isBroken ? Effect.fail("the database is down") : Effect.void))
    const define = (host: "a" | "b" | "c") => made.schedule(host, "report", { cron: "*/10 * * * *" }, run)
    for (const host of hosts) yield* Effect.andThen(define(host), made.pass(2))
    yield* made.pass(11 * 60)
    const failure = Effect.map(made.nodes.b.cluster.members, (members) => Observer.jobsOf(members)[0]?.failure?.node)
    return { ...made, define, failure, repair: () => void (isBroken = false) }
  })
  const quietly = Effect.provideService(References.MinimumLogLevel, "None")

  it.effect.each(["kill", "stop"] as const)("is failing after a %s of its leader, until a run succeeds", (how) =>
    Effect.gen(function* () {
      const { failure, hostsOf, nodes, pass, repair } = yield* failing(["a", "b", "c"])
      yield* nodes.a[how]
      repair()
      yield* pass(60)
      assert.include(yield* hostsOf(failed), "b")
      assert.strictEqual(yield* failure, "node@a")
      yield* pass(10 * 60)
      assert.notInclude(yield* hostsOf(failed), "b")
      assert.isUndefined(yield* failure)
    }).pipe(quietly)
  )

  it.effect.each(["kill", "stop"] as const)("is failing after a %s and a restart of its only candidate", (how) =>
    Effect.gen(function* () {
      const { define, failure, hostsOf, nodes, pass, restart } = yield* failing(["c"])
      yield* nodes.c[how]
      yield* pass(30)
      yield* restart("c")
      yield* define("c")
      yield* pass(120)
      assert.include(yield* hostsOf(failed), "c")
      assert.strictEqual(yield* failure, "node@c")
    }).pipe(quietly)
  )

  it.effect("is published without delay, even if it fails just after its job has had no leader", () =>
    Effect.gen(function* () {
      const { hostsOf, nodes, pass, schedule } = yield* world
      const overdue = {
        settle: "2500 millis",
        cron: "@yearly",
        catchUp: "400 days",
        lastRun: Effect.succeed(new Date("2026-01-01"))
      } as const
      yield* schedule("a", "report", overdue, () => Effect.fail("broken"))
      while (!(yield* hostsOf(failed)).includes("a")) yield* pass(0.01)
      yield* pass(0.05)
      assert.strictEqual(Observer.jobsOf(yield* nodes.b.cluster.members)[0]?.failure?.node, "node@a")
    }).pipe(quietly)
  )

  it.effect("takes no room in the metadata that the app needs, and says so once a minute", () =>
    Effect.gen(function* () {
      const { failure, nodes, pass, warnings } = yield* failing(["c"])
      const own = Effect.map(nodes.c.cluster.members, ([self]) => Object.entries(self!.metadata))
      const needed = (yield* own).filter(([key]) => key !== "gc.lost").flat()
      assert.strictEqual(yield* failure, "node@c")
      yield* nodes.c.cluster.updateMetadata({ filler: "x".repeat(4_096 - needed.join("....").length - 20) })
      yield* pass(30)
      assert.notInclude((yield* own).flat(), "gc.lost")
      assert.lengthOf(
        warnings.filter((text) => text.includes("metadata is full")),
        1
      )
    })
  )

  it.effect("is forgotten once a deploy has removed it", () =>
    Effect.gen(function* () {
      const { define, failure, nodes, pass, restart } = yield* failing(["c"])
      yield* nodes.c.stop
      yield* restart("c")
      yield* pass(70)
      yield* define("c")
      yield* pass(10)
      assert.isUndefined(yield* failure)
    }).pipe(quietly)
  )
})
