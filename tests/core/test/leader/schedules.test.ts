import { assert, describe, it } from "@effect/vitest"
import * as Leader from "@gc/core/Leader"
import * as Observer from "@gc/core/Observer"
import { keepSchedule } from "@gc/core/unstable/Features"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Scheduler from "effect/Scheduler"
import * as Stream from "effect/Stream"
import { vi } from "vitest"
import { type Host, hosts, runSchedule, scheduling, table } from "../support/schedules.ts"
import { on } from "../support/topics.ts"

const noon = "2027-05-12T12:00:00Z"
const nightly = "0 3 * * *"
const yesterday = "2027-05-11T03:00:00Z"

describe("many schedules without lastRun", () => {
  /** Starts schedules on two nodes, and counts the steps of all fibers and the updates of the metadata. */
  const start = Effect.fnUntraced(function* (count: number, metadata = {}) {
    const work = { steps: 0, updates: 0, runs: 0 }
    const scheduler = yield* Scheduler.Scheduler
    const counting: Scheduler.Scheduler = {
      executionMode: scheduler.executionMode,
      makeDispatcher: () => scheduler.makeDispatcher(),
      shouldYield: (fiber) => (work.steps++, scheduler.shouldYield(fiber))
    }
    const counted = Effect.provideService(Scheduler.Scheduler, counting)
    const world = yield* counted(scheduling(noon))
    for (const host of hosts) yield* world.nodes[host].cluster.updateMetadata(metadata)
    const updates = Stream.filter(world.nodes.c.cluster.events, ({ _tag }) => _tag === "Updated")
    yield* Effect.forkScoped(Stream.runForEach(updates, () => Effect.sync(() => work.updates++)))
    work.steps = 0
    for (let index = 0; index < count; index++) {
      const schedule = keepSchedule(`r${index}`, { cron: "* * * * *" }, () => Effect.sync(() => work.runs++))
      for (const host of ["a", "b"] as const) {
        yield* counted(world.on(host, Effect.scoped(Effect.andThen(schedule, Effect.never))))
      }
    }
    yield* world.pass(5)
    return { ...world, work }
  })

  it.effect("cost work in proportion to their number when they start", () =>
    Effect.gen(function* () {
      const stepsOf = (count: number) => Effect.scoped(Effect.map(start(count), ({ work }) => work.steps))
      const [few, many] = [yield* stepsOf(10), yield* stepsOf(100)]
      assert.isBelow(many / few, 12)
    })
  )

  it.effect("change the metadata at most twice for a run, although their marks don't all fit", () =>
    Effect.gen(function* () {
      const { pass, work } = yield* start(10, { routes: "x".repeat(3_600) })
      work.updates = 0
      yield* pass(60)
      assert.strictEqual(work.runs, 10)
      assert.isAtMost(work.updates, 2 * work.runs)
    })
  )
})

describe("a scheduled run that has ended without storing its time", () => {
  const unstored = Effect.gen(function* () {
    const world = yield* scheduling(noon)
    const runs = table(yesterday)
    const join = (host: Host, lastRun: Effect.Effect<number | undefined> = runs.lastRun) =>
      Effect.andThen(
        world.schedule(host, "mail", { cron: nightly, lastRun }, (due) => runs.begin(host, due)),
        world.pass(0.1)
      )
    return { ...world, join, runs }
  })

  it.effect.each(["stop", "kill"] as const)("is not started again when each leader in turn has to %s", (how) =>
    Effect.gen(function* () {
      const { join, nodes, pass, restart, runs } = yield* unstored
      for (const host of hosts) yield* join(host)
      for (const host of [...hosts, ...hosts]) {
        yield* pass(8)
        yield* nodes[host][how]
        yield* pass(8)
        yield* restart(host)
        yield* join(host)
      }
      assert.deepStrictEqual(runs.started, ["03:00:00 a"])
    })
  )

  it.effect("is not started again if lastRun hangs from then on, and the leader is killed", () =>
    Effect.gen(function* () {
      const { join, nodes, pass, runs } = yield* unstored
      yield* join(
        "a",
        Effect.suspend(() => (runs.started.length > 0 ? Effect.never : runs.lastRun))
      )
      yield* join("b")
      yield* pass(6)
      yield* nodes.a.kill
      yield* pass(10)
      assert.deepStrictEqual(runs.started, ["03:00:00 a"])
    })
  )

  it.effect("is not started again by the other side of a partition, or after the partition", () =>
    Effect.gen(function* () {
      const { join, metric, network, nodes, pass, runs } = yield* unstored
      for (const host of hosts) yield* join(host)
      yield* pass(5)
      yield* network.partition([["a"], ["b", "c"]])
      yield* pass(20)
      assert.deepStrictEqual(yield* metric("gc_job_leader"), ["a 1", "b 1", "c 0"])
      yield* network.heal
      yield* pass(40)
      yield* nodes.a.kill
      yield* pass(10)
      assert.deepStrictEqual(runs.started, ["03:00:00 a"])
    })
  )

  it.effect("runs once on each side if it falls due during a partition, and not again afterwards", () =>
    Effect.gen(function* () {
      const { jump, join, network, nodes, pass, runs } = yield* unstored
      runs.stored = Date.parse("2027-05-12T03:00:00Z")
      for (const host of hosts) yield* join(host)
      yield* pass(5)
      yield* network.partition([["a"], ["b", "c"]])
      yield* pass(20)
      jump(15 * 3_600_000)
      yield* pass(20)
      yield* network.heal
      yield* pass(40)
      for (const host of ["a", "b"] as const) yield* Effect.andThen(nodes[host].kill, pass(10))
      assert.deepStrictEqual(runs.started.toSorted(), ["03:00:00 a", "03:00:00 b"])
    })
  )

  it.effect("is started again if the member that announces it as done has a clock far ahead", () =>
    Effect.gen(function* () {
      const { join, nodes, now, pass, runs } = yield* unstored
      yield* nodes.c.cluster.annotate("passed.mail", String(now() + 120_000))
      yield* join("a")
      yield* pass(5)
      assert.deepStrictEqual(runs.started, ["03:00:00 a"])
    })
  )
})

describe("a schedule", () => {
  it.effect("changes no metadata while its runs are stored", () =>
    Effect.gen(function* () {
      const { nodes, pass, schedule } = yield* scheduling(noon)
      const runs = table()
      yield* schedule("a", "tick", { cron: "* * * * * *", lastRun: runs.lastRun }, runs.run("a"))
      yield* pass(5)
      const before = (yield* nodes.b.cluster.members)[1]
      yield* pass(5)
      assert.isAbove(runs.started.length, 8)
      assert.deepStrictEqual(Object.keys(before?.metadata ?? {}), ["oldest.tick"])
      assert.deepStrictEqual((yield* nodes.b.cluster.members)[1], before)
    })
  )

  it.effect('does only the newest overdue run with missed: "latest"', () =>
    Effect.gen(function* () {
      const { pass, schedule } = yield* scheduling(noon)
      const runs = table("2027-05-11T20:00:00Z")
      yield* schedule("a", "sync", { cron: "*/10 * * * * *", missed: "latest", lastRun: runs.lastRun }, runs.run("a"))
      yield* pass(15)
      assert.deepStrictEqual(runs.started, ["12:00:00 a", "12:00:10 a"])
    })
  )

  it.effect.each(["leaves", "withdraws"])("runs a new cron expression only for times after the old leader %s", (how) =>
    Effect.gen(function* () {
      const { nodes, on: start, pass, run, schedule, warnings } = yield* scheduling("2027-05-12T12:00:30Z")
      const runs = table("2027-05-12T03:00:00Z")
      let old: Fiber.Fiber<unknown, unknown> | undefined
      const daily = runSchedule("news", { cron: nightly, timeZone: "UTC", lastRun: runs.lastRun }, runs.run("a"))
      yield* start(
        "a",
        Effect.withFiber((fiber) => ((old = fiber), daily))
      )
      yield* pass(5)
      yield* schedule("b", "news", { cron: "* * * * *", lastRun: runs.lastRun }, runs.run("b"))
      yield* pass(1)
      yield* how === "leaves" ? nodes.a.stop : run(Fiber.interrupt(old!))
      yield* pass(30)
      assert.deepStrictEqual([runs.started, warnings], [["12:01:00 b"], []])
    })
  )

  it.effect("warns once if the stored time does not match its expression, and names the time zone", () =>
    Effect.gen(function* () {
      const { pass, schedule, warnings } = yield* scheduling(noon)
      const runs = table("2027-05-12T03:00:00Z")
      yield* schedule(
        "a",
        "bills",
        { cron: nightly, timeZone: "America/New_York", lastRun: runs.lastRun },
        runs.run("a")
      )
      yield* pass(30)
      assert.deepStrictEqual(runs.started, ["07:00:00 a"])
      assert.lengthOf(warnings, 1)
      assert.include(warnings[0], 'does not match "0 3 * * *" in the time zone America/New_York')
    })
  )

  it.effect("warns once a minute while a run hangs, and shows how long it has been due", () =>
    Effect.gen(function* () {
      const { metric, pass, schedule, warnings } = yield* scheduling(noon)
      const { lastRun } = table()
      for (const host of ["a", "b"] as const)
        yield* schedule(host, "poll", { cron: "*/10 * * * * *", lastRun }, () => Effect.never)
      yield* pass(19)
      assert.deepStrictEqual(warnings, [])
      yield* pass(70)
      assert.deepStrictEqual(
        warnings.map(
          (text) => /poll that was due at .*T12:00:10.000Z is still in progress (\d+) s later/.exec(text)?.[1]
        ),
        ["10", "70"]
      )
      assert.deepStrictEqual(yield* metric("gc_schedule_due_timestamp_seconds"), [
        `a ${Date.parse(noon) / 1_000 + 10}`,
        "b 0"
      ])
    })
  )

  it.effect("calls a hanging lastRun again, and gives a slow one more time", () =>
    Effect.gen(function* () {
      const { pass, schedule, warnings } = yield* scheduling(noon)
      const runs = table(yesterday)
      yield* schedule("a", "slow", { cron: nightly, lastRun: Effect.delay(runs.lastRun, "45 seconds") }, runs.run("a"))
      yield* pass(80)
      assert.deepStrictEqual(runs.started, ["03:00:00 a"])
      assert.lengthOf(warnings, 1)
      assert.include(warnings[0], "lastRun of the schedule slow has not returned a time within 30 s")
    })
  )

  it.effect("repeats its very first run if that is cut short, although the next leader started after it was due", () =>
    Effect.gen(function* () {
      const { nodes, pass, schedule } = yield* scheduling("2027-05-12T02:59:55Z")
      const runs = table()
      const options = { cron: nightly, lastRun: runs.lastRun }
      yield* schedule("a", "first", options, (due) => Effect.andThen(runs.begin("a", due), Effect.never))
      yield* pass(10)
      yield* schedule("b", "first", options, runs.run("b"))
      yield* nodes.a.kill
      yield* pass(10)
      assert.deepStrictEqual(runs.started, ["03:00:00 a", "03:00:00 b"])
    })
  )

  it.effect("goes on after its own clock has been ahead for a moment, if nothing was stored then", () =>
    Effect.gen(function* () {
      const { jump, pass, schedule } = yield* scheduling(noon)
      const runs = table()
      const options = { cron: "*/10 * * * * *", missed: "latest", lastRun: runs.lastRun } as const
      yield* schedule("a", "tick", options, (due) => runs.begin("a", due))
      for (const millis of [3_600_000, -3_600_000]) {
        jump(millis)
        yield* pass(15)
      }
      assert.strictEqual(runs.started.at(-1), "12:00:30 a")
    })
  )

  it.effect("repeats no run after its clock has been two hours ahead, and says which ones it leaves out", () =>
    Effect.gen(function* () {
      const { jump, pass, schedule, warnings } = yield* scheduling(noon)
      const runs = table()
      yield* schedule("a", "tick", { cron: "0 * * * *" }, (due) => runs.begin("a", due))
      for (const hours of [0, 2, -2, 1, 1, 1]) {
        jump(hours * 3_600_000)
        yield* pass(15)
      }
      assert.deepStrictEqual(runs.started, ["13:00:00 a", "14:00:00 a", "15:00:00 a"])
      assert.lengthOf(warnings, 1)
      assert.match(warnings.join(), /^skipping the runs of tick from \S+13:00:00.000Z until \S+15:00:00.000Z/)
    })
  )

  it.effect.each([
    ["follower", "b", "a"],
    ["leader", "a", "b"]
  ] as const)("repeats no run on a %s that was suspended, and resumes alone", ([, suspended, other]) =>
    Effect.gen(function* () {
      const { network, nodes, pass, schedule, warnings } = yield* scheduling(noon)
      const runs = table()
      for (const host of ["a", "b"] as const)
        yield* schedule(host, "tick", { cron: "*/5 * * * * *" }, (due) => runs.begin(host, due))
      yield* pass(12)
      yield* network.pause(suspended)
      yield* pass(30)
      yield* nodes[other].stop
      yield* network.resume(suspended)
      yield* pass(30)
      const times = runs.started.map((run) => run.slice(0, 8))
      assert.deepStrictEqual(
        times,
        Array.from({ length: times.length }, (_, index) =>
          new Date(Date.parse(noon) + 5_000 * (index + 1)).toISOString().slice(11, 19)
        )
      )
      assert.strictEqual(runs.started.at(-1), `12:01:10 ${suspended}`)
      assert.match(warnings.join(), /skipped the runs of tick .* because another node may have done them/)
    })
  )

  it.effect("does a monthly run until the next one is due, and reads its expression in UTC", () =>
    Effect.gen(function* () {
      vi.stubEnv("TZ", "Asia/Tokyo")
      yield* Effect.addFinalizer(() => Effect.sync(() => vi.unstubAllEnvs()))
      const { pass, schedule, warnings } = yield* scheduling("2027-05-20T12:00:00Z")
      const dues: Array<string> = []
      const options = { cron: "0 3 1 * *", timeZone: undefined, lastRun: table("2027-03-01T03:00:00Z").lastRun }
      yield* schedule("a", "invoices", options, (due) => Effect.sync(() => dues.push(due.toISOString())))
      yield* pass(5)
      assert.deepStrictEqual(dues, ["2027-05-01T03:00:00.000Z"])
      assert.match(
        warnings.join(),
        /^skipped the runs of invoices from 2027-04-01T03:00:00.000Z to 2027-05-01T02:59:59.999Z/
      )
    })
  )

  it.effect("warns when the clock is set back while it waits", () =>
    Effect.gen(function* () {
      const { jump, pass, schedule, warnings } = yield* scheduling(noon)
      const runs = table()
      yield* schedule("a", "tick", { cron: "* * * * * *", lastRun: runs.lastRun }, runs.run("a"))
      yield* pass(5)
      jump(-120_000)
      yield* pass(2)
      assert.include(warnings.join(), "its last run is in the future")
    })
  )

  it.effect("reports its progress to observers, and counts its runs by their result", () =>
    Effect.gen(function* () {
      const { metric, nodes, on: start, pass, run, schedule } = yield* scheduling(noon)
      const runs = table()
      // The second run stores nothing, and the third one hangs.
      const work = [runs.run("a"), () => Effect.void, () => Effect.never]
      yield* schedule("a", "report", { cron: "*/10 * * * * *", lastRun: runs.lastRun }, (due) => work.shift()!(due))
      yield* start("b", Leader.run("plain", Effect.never))
      const { observer } = yield* Observer.fromCluster(nodes.c.cluster)
      const ask = Effect.map(
        run(Effect.flatMap(nodes.c.cluster.members, observer.schedules)),
        ({ failures, schedules }) => {
          assert.deepStrictEqual(
            [failures, schedules.map(({ cron, leader, name, timeZone }) => [name, leader, cron, timeZone])],
            [[], [["report", "node@a", "*/10 * * * * *", "UTC"]]]
          )
          const { isStored, last, next, state } = schedules[0]!
          const second = (at: number | undefined) => at && (at - Date.parse(noon)) / 1_000
          return [state, second(last), isStored, second(next)]
        }
      )
      const seen: Array<unknown> = []
      for (const seconds of [5, 10, 10, 10]) seen.push(yield* Effect.andThen(pass(seconds), ask))
      assert.deepStrictEqual(seen, [
        ["waiting", undefined, true, 10],
        ["waiting", 10, true, 20],
        ["waiting", 20, false, 30],
        ["running", 20, false, 30]
      ])
      assert.deepStrictEqual(yield* metric("gc_schedule_runs_total"), ["a stored 1", "a unstored 1"])
    })
  )

  it.effect("without a store doesn't report a run from before another node's turn as the last one", () =>
    Effect.gen(function* () {
      const { network, nodes, on: start, pass, run } = yield* scheduling(noon)
      const options = { cron: "* * * * *", timeZone: "UTC" }
      const { observer } = yield* Observer.fromCluster(nodes.c.cluster)
      const ask = Effect.map(run(Effect.flatMap(nodes.c.cluster.members, observer.schedules)), ({ schedules }) =>
        schedules.map(({ isStored, last, leader }) => [leader, last && (last - Date.parse(noon)) / 1_000, isStored])
      )
      const keep = (host: Host, work: Effect.Effect<void, string>) =>
        start(host, keepSchedule("report", options, () => work).pipe(Effect.andThen(Effect.never), Effect.scoped))
      yield* keep("b", Effect.void)
      yield* pass(10)
      yield* keep("a", Effect.fail("the database is down"))
      yield* pass(10)
      yield* network.partition([["a", "c"], ["b"]])
      yield* pass(45)
      assert.deepStrictEqual(yield* ask, [["node@a", 60, false]])
      yield* network.heal
      yield* pass(60)
      assert.deepStrictEqual(yield* ask, [["node@b", 120, true]])
      yield* nodes.b.kill
      yield* pass(15)
      assert.deepStrictEqual(yield* ask, [["node@a", undefined, true]])
      yield* pass(45)
      assert.deepStrictEqual(yield* ask, [["node@a", 180, false]])
    })
  )
})

describe("a node that leaves while its job is stopping", () => {
  /** Lets `a` leave with a job that takes 13 s to stop. Returns what happened, with the seconds since. */
  const handOver = Effect.fnUntraced(function* (options: Leader.Options) {
    const { nodes, now, pass, run, warnings } = yield* scheduling(noon)
    const events: Array<string> = []
    let from = 0
    const note = (text: string) => Effect.sync(() => events.push(`${text} ${Math.round((now() - from) / 1_000)}`))
    const stopping = Effect.andThen(Effect.sleep("13 seconds"), note("a stops"))
    yield* Effect.forkChild(
      on(
        nodes.a,
        Leader.run(
          "job",
          Effect.onInterrupt(Effect.never, () => stopping),
          options
        )
      )
    )
    yield* Effect.forkChild(on(nodes.a, Leader.run("other", Effect.never)))
    yield* pass(5)
    yield* Effect.forkChild(on(nodes.b, Leader.run("job", note("b starts"))))
    yield* Effect.forkChild(on(nodes.b, Leader.run("other", note("b starts the other"))))
    yield* pass(1)
    from = now()
    yield* run(Effect.andThen(nodes.a.cluster.leave, note("a has left")))
    yield* pass(15)
    return { events: events.toSorted(), warnings }
  })

  it.effect("stays the leader until the job has stopped, but hands its other jobs over immediately", () =>
    Effect.map(handOver({ stopTimeout: "20 seconds" }), ({ events }) =>
      assert.deepStrictEqual(events, ["a has left 13", "a stops 13", "b starts 13", "b starts the other 0"])
    )
  )

  it.effect("gives up after drainTimeout by default, and names the job and the option", () =>
    Effect.map(handOver({}), ({ events, warnings }) => {
      assert.deepStrictEqual(events, ["a has left 3", "a stops 13", "b starts 3", "b starts the other 0"])
      assert.match(warnings.join(), /^the job job did not stop within 3 s.*raise its stopTimeout option$/)
    })
  )
})

it.effect("a job that is interrupted and does not stop is named in the log", () =>
  Effect.gen(function* () {
    const { nodes, pass, warnings } = yield* scheduling(noon)
    const slow = Effect.onInterrupt(Effect.never, () => Effect.sleep("7 seconds"))
    const fiber = yield* Effect.forkChild(on(nodes.a, Leader.run("job", slow, { stopTimeout: "1 second" })))
    yield* pass(5)
    fiber.interruptUnsafe()
    yield* pass(10)
    assert.match(warnings.join(), /^the job job did not stop within 1 s, so no other node can take it over yet/)
  })
)

describe("a node that has been paused", () => {
  it.effect("names its event loop as the cause, but only if members may have suspected it", () =>
    Effect.gen(function* () {
      const { network, pass, warnings } = yield* scheduling(noon)
      const pauseFor = (seconds: number) =>
        Effect.all([network.pause("a"), pass(seconds), network.resume("a"), pass(10)], { discard: true })
      const named = () => warnings.filter((text) => text.includes("event loop"))
      yield* pauseFor(2)
      assert.deepStrictEqual(named(), [])
      yield* pauseFor(16)
      assert.lengthOf(named(), 1)
      assert.match(named().join(), /^the event loop of this process was blocked or paused for 1[5-7]\.\d s/)
      assert.include(named().join(), "may have declared it down")
    })
  )

  it.effect("does not say that it may have been declared down after a pause that is too short for that", () =>
    Effect.gen(function* () {
      const { network, pass, warnings } = yield* scheduling(noon)
      yield* Effect.all([pass(10), network.pause("a"), pass(4), network.resume("a"), pass(10)], { discard: true })
      assert.match(
        warnings.join(),
        /so other members may have suspected it, and from 4\.5 s on they can declare it down/
      )
    })
  )
})
