import { assert, describe, it } from "@effect/vitest"
import * as Quarantine from "@gc/core/unstable/Quarantine"
import { seeds } from "@gc/harness/size"
import { Persisted } from "effect/cluster/ClusterSchema"
import * as Entity from "effect/cluster/Entity"
import * as Singleton from "effect/cluster/Singleton"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Layer from "effect/Layer"
import * as Metric from "effect/Metric"
import * as Rpc from "effect/rpc/Rpc"
import type * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import * as Activity from "effect/workflow/Activity"
import * as Workflow from "effect/workflow/Workflow"
import { WorkflowEngine } from "effect/workflow/WorkflowEngine"
import { diceOf } from "./endings/situation.ts"
import { type App, type Ending, rejection, supervised } from "./support/supervised.ts"
import { withLog } from "./support/virtualNodes.ts"

const Importer = Entity.make("Importer", [Rpc.make("Ask"), Rpc.make("Import").annotate(Persisted, true)])

const Import = Workflow.make("Import", { payload: {}, idempotencyKey: () => "" })

type Kind = "message" | "activity" | "singleton" | "setup" | "call"

/** What each kind of work is called while it is in quarantine. */
const names = {
  message: "message Importer/bad Import",
  activity: "activity Import/bad Read",
  singleton: "singleton Feed",
  setup: "entity Importer/bad"
} as const

const kinds = ["message", "activity", "singleton", "setup"] as const

/** Starts servers on which one piece of work, and perhaps a `second`, does what `state.mode` says. All other entities are healthy. */
const withWork = Effect.fnUntraced(function* (kind: Kind, servers: number, ending?: Ending, second?: Kind) {
  const has = (each: Kind): boolean => each === kind || each === second
  const state = { mode: "crashes" as "crashes" | "lasts" | "works", isOn: false, starts: 0, isDone: false }
  const handled = new Set<string>()
  /** The hosts whose next process has the fix. */
  const fixed = new Set<string>()
  /** Where and when lasting work has run, once a second. */
  const ticks: Array<{ readonly host: string; readonly at: number }> = []
  const app: App = (crash, host) => {
    const hasFix = fixed.has(host)
    const tick = Effect.map(Clock.currentTimeMillis, (at) => ticks.push({ host, at }))
    const work = Effect.suspend(() => {
      state.starts++
      if (state.mode === "crashes" && !hasFix) return crash
      if (state.mode === "lasts") return Effect.forever(Effect.andThen(tick, Effect.sleep(1_000)))
      return Effect.sync(() => void (state.isDone = true))
    })
    const setup = Effect.gen(function* () {
      const { entityId } = yield* Entity.CurrentAddress
      if (has("setup") && entityId === "bad") yield* work
      const handle = () => (entityId === "bad" && !has("setup") ? work : Effect.sync(() => void handled.add(entityId)))
      return Importer.of({ Ask: handle, Import: handle })
    })
    const whenOn = Effect.repeat(Effect.sleep(250), { until: () => state.isOn })
    return Layer.mergeAll(
      Importer.toLayer(setup),
      Import.toLayer(() => Activity.make({ name: "Read", execute: work })),
      has("singleton")
        ? Singleton.make(
            "Feed",
            Effect.suspend(() => (state.isOn ? work : Effect.andThen(whenOn, work)))
          )
        : Layer.empty
    )
  }
  const world = yield* supervised(servers, app, ending)
  const importer = yield* Effect.provide(Importer.client, world.client)
  const post = (id: string) => world.run(importer(id).Import(undefined, { discard: true }))
  const starts = {
    message: importer("bad").Import(undefined, { discard: true }),
    activity: WorkflowEngine.use((engine) =>
      engine.execute(Import, { executionId: "bad", payload: {}, discard: true })
    ),
    singleton: Effect.sync(() => void (state.isOn = true)),
    // This caller never gives up.
    setup: Effect.eventually(importer("bad").Ask()),
    call: importer("bad").Ask()
  }
  const beginWork = (each: Kind) => {
    const start: Effect.Effect<unknown, unknown, WorkflowEngine> = starts[each]
    // Cancelling a call takes time, so the clock has to advance meanwhile.
    return Effect.acquireRelease(Effect.forkDetach(Effect.provide(start, world.client)), (fiber) =>
      world.run(Fiber.interrupt(fiber))
    )
  }
  const rows = world.run(world.sql`SELECT deaths, runner FROM cluster_deaths WHERE shard_id <> ''`)
  /** The seconds between one crash and the next. */
  const gaps = () => world.crashes.slice(1).map(({ at }, index) => (at - world.crashes[index]!.at) / 1_000)
  return { ...world, begin: beginWork(kind), beginWork, fixed, gaps, handled, post, rows, state, ticks }
})

const test = <A, E, R>(body: (log: ReadonlyArray<string>) => Effect.Effect<A, E, R>) =>
  withLog(body).pipe(Effect.provideService(Metric.MetricRegistry, new Map()), Effect.withTracerEnabled(false))

describe.each(kinds)("crashing work of the kind %s", (kind) => {
  it.effect.each([2, 3])("is quarantined, leaves one of %i servers up, and is done after a fix", (servers) =>
    test(
      Effect.fnUntraced(function* (log) {
        const { begin, crashes, gaps, handled, pass, post, rows, state } = yield* withWork(kind, servers)
        yield* begin
        yield* pass(45)
        assert.lengthOf(crashes, 3)
        assert.isBelow(gaps()[0]!, 5)
        assert.closeTo(gaps()[1]!, 35, 5)
        assert.isAbove(Math.min(...crashes.map(({ left }) => left)), 0)
        assert.include(log.join("\n"), `the ${names[kind]} is quarantined for`)
        const metrics = (yield* Metric.snapshot).filter(({ id }) => id === "gc_work_paused_until_timestamp_seconds")
        assert.include(
          metrics.map(({ attributes }) => `${attributes?.["kind"]} ${attributes?.["name"]}`),
          names[kind]
        )

        for (const id of "12345") yield* post(id)
        yield* pass(2)
        assert.strictEqual(handled.size, 5)
        if (servers === 3) return

        state.mode = "works"
        yield* pass(15)
        assert.isFalse(state.isDone)
        yield* pass(135)
        assert.isTrue(state.isDone)
        if (kind !== "singleton") assert.isEmpty(yield* rows)
      })
    )
  )

  it.effect.each([
    { servers: 1, ending: "stops" },
    { servers: 3, ending: "stops" },
    { servers: 1, ending: "rejects" }
  ] as const)(
    "is quarantined if each of $servers servers leaves cleanly after its error ($ending)",
    ({ ending, servers }) =>
      test(
        Effect.fnUntraced(function* (log) {
          const { begin, crashes, gaps, pass } = yield* withWork(kind, servers, ending)
          yield* begin
          yield* pass(65)
          assert.lengthOf(crashes, 3)
          assert.isAbove(gaps()[1]!, 30)
          assert.include(log.join("\n"), `the ${names[kind]} is quarantined for`)
        })
      )
  )

  it.effect.each([
    ["gets no death from servers that are killed after a signal", false, [{ deaths: 1 }]],
    ["gets one from each that is killed while it stops after an uncaught exception", true, [{ deaths: 2 }]]
  ] as const)("%s", ([, isUncaught, expected]) =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, kill, pass, run, signal, sql, state, ticks } = yield* withWork(kind, 3)
        const killAfterSignal = Effect.gen(function* () {
          const { host } = ticks.at(-1)!
          if (isUncaught) process.emit("uncaughtExceptionMonitor", new Error("a bug"), "uncaughtException")
          yield* Effect.all([signal(host), pass(0.25), kill(host), pass(4)])
        })
        const counts = run(sql`SELECT deaths FROM cluster_deaths WHERE shard_id <> ''`)
        state.mode = "lasts"
        yield* Effect.all([begin, pass(2), killAfterSignal])
        assert.lengthOf(yield* counts, Number(isUncaught))
        // Now the work has a row in both cases.
        if (!isUncaught) yield* Effect.andThen(kill(ticks.at(-1)!.host), pass(4))
        yield* killAfterSignal
        assert.deepEqual<unknown>(yield* counts, expected)
      })
    )
  )

  it.effect("gets no death from a rejection that its server survives while its shards move", () =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, deploy, hosts, pass, run, sql, state } = yield* withWork(kind, 2)
        state.mode = "lasts"
        yield* begin
        const replacing = yield* Effect.forkChild(deploy(hosts[0]!, 10))
        // The rejection comes while the only server has all shards.
        yield* Effect.all([Effect.sleep(5_000), rejection, Fiber.join(replacing), pass(10)])
        assert.isEmpty(yield* run(sql`SELECT id FROM cluster_deaths`))
      })
    )
  )

  it.effect("is neither quarantined nor stored when deploys interrupt it", () =>
    test(
      Effect.fnUntraced(function* (log) {
        const { begin, deploy, hosts, pass, rows, state } = yield* withWork(kind, 2)
        state.mode = "lasts"
        yield* begin
        for (const host of [...hosts, ...hosts]) {
          yield* pass(3)
          assert.isEmpty(yield* rows)
          yield* deploy(host)
        }
        assert.isAbove(state.starts, 1)
        assert.notMatch(log.join("\n"), /went down/)
      })
    )
  )
})

describe("a message that ends its process", () => {
  it.effect.each([true, false])("is quarantined on a single server (another node sees it die: %s)", (isSeen) =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, crashes, gaps, killClient, pass } = yield* withWork("message", 1)
        yield* begin
        if (!isSeen) {
          while (crashes.length === 0) yield* TestClock.adjust(1)
          yield* killClient
        }
        while (crashes.length < 3) yield* pass(1)
        assert.isAbove(gaps()[1]!, 30)
        // A server that nobody has seen die keeps its locks for a while, so the gap alone proves nothing.
        yield* pass(110)
        assert.lengthOf(crashes, 3)
      })
    )
  )

  it.effect("keeps its quarantine while a deploy spares a server, and gets no death from it", () =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, crashes, deploy, gaps, hosts, pass, rows } = yield* withWork("message", 3)
        yield* begin
        yield* pass(6)
        for (const host of hosts.filter((each) => crashes.some((crash) => crash.host === each)))
          yield* Effect.andThen(deploy(host), pass(2))
        assert.deepEqual(yield* rows, [{ deaths: 2, runner: null }])
        while (crashes.length < 3) yield* pass(1)
        assert.closeTo(gaps()[1]!, 35, 5)
      })
    )
  )
})

describe("a deploy of a fix to two servers that are slow to start", () => {
  it.effect.each(["message", "singleton"] as const)("causes no crash, and ends the quarantine of a %s", (kind) =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, crashes, deploy, fixed, hosts, pass, state } = yield* withWork(kind, 2)
        yield* begin
        while (crashes.length < 4) yield* pass(1)
        yield* pass(10)
        // The survivor goes first, which leaves only the supervisor's restart of the old code.
        const restarted = crashes.at(-1)!.host
        for (const host of [hosts.find((each) => each !== restarted)!, restarted]) {
          fixed.add(host)
          yield* Effect.andThen(deploy(host, 20), pass(5))
        }
        assert.lengthOf(crashes, 4)
        assert.isTrue(state.isDone)
      })
    )
  )
})

describe("a kill after a deploy has released the work", () => {
  it.effect.each(["message", "singleton"] as const)("only holds a repaired %s for the shortest quarantine", (kind) =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, crashes, deploy, hosts, kill, now, pass, state, ticks } = yield* withWork(kind, 3)
        yield* begin
        while (crashes.length < 4) yield* pass(1)
        yield* pass(40)
        state.mode = "lasts"
        for (const host of hosts) yield* Effect.andThen(deploy(host), pass(5))
        yield* pass(20)
        yield* kill(ticks.at(-1)!.host)
        const killedAt = now()
        yield* pass(45)
        assert.isAbove(ticks.at(-1)!.at, killedAt)
      })
    )
  )
})

describe("the count of deaths", () => {
  it.effect("is cleared for a singleton that has run for long enough", () =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, hosts, kill, pass, rows, state } = yield* withWork("singleton", 1)
        state.mode = "lasts"
        yield* begin
        yield* kill(hosts[0]!)
        yield* pass(Quarantine.healthyAfter / 1_000 - 10)
        assert.lengthOf(yield* rows, 1)
        yield* pass(60)
        assert.isEmpty(yield* rows)
      })
    )
  )

  it.effect("expires after a day if nobody asks for its entity", () =>
    test(
      Effect.fnUntraced(function* () {
        const { deploy, hosts, now, pass, rows, run, sql } = yield* withWork("message", 1)
        const hoursAgo = (hours: number) => now() - hours * 3_600_000
        yield* run(sql`INSERT INTO cluster_deaths VALUES ('old', 'default:1', 3, ${hoursAgo(25)}, NULL)`)
        yield* run(sql`INSERT INTO cluster_deaths VALUES ('new', 'default:1', 4, ${hoursAgo(23)}, NULL)`)
        yield* Effect.andThen(deploy(hosts[0]!), pass(2))
        assert.deepEqual(yield* rows, [{ deaths: 4, runner: null }])
      })
    )
  )
})

/** Declares a test for each seed and kind of work. Run with `--reporter=verbose` to see the figures that its world returns. */
const worlds = <E>(
  name: string,
  world: (
    kind: (typeof kinds)[number],
    dice: ReturnType<typeof diceOf>,
    log: ReadonlyArray<string>
  ) => Effect.Effect<string, E, Scope.Scope>
): void => {
  for (const seed of seeds("1-4", "1-40")) {
    const kind = kinds[seed % kinds.length]!
    it.effect(`${name} (${kind}, seed ${seed})`, ({ annotate }) =>
      Effect.flatMap(
        test((log) => world(kind, diceOf(`${name} ${seed}`), log)),
        (figures) => Effect.promise(() => annotate(figures))
      )
    )
  }
}

describe("in a random deploy", { timeout: 300_000 }, () => {
  worlds(
    "by kills, healthy work waits at most 45 seconds",
    Effect.fnUntraced(function* (kind, { below, pick }) {
      const { begin, hosts, kill, now, pass, state, ticks } = yield* withWork(kind, pick([2, 3, 6, 12]))
      const spread = pick([1, 40, hosts.length > 3 ? 80 : 280])
      state.mode = "lasts"
      yield* begin
      yield* pass(5)
      for (const left = new Set(hosts); left.size > 0; yield* pass(20 + below(spread))) {
        // The worst deploy hits the work whenever it can.
        const { host } = ticks.at(-1)!
        const victim = left.has(host) ? host : pick([...left])
        left.delete(victim)
        yield* kill(victim)
      }
      yield* pass(30)
      const wait = Math.max(...ticks.map(({ at }, index) => (ticks[index + 1]?.at ?? now()) - at)) / 1_000
      assert.isAtMost(wait, 45)
      return `${hosts.length} servers, longest wait ${Math.ceil(wait)} s`
    })
  )

  for (const hasFix of [true, false]) {
    worlds(
      hasFix
        ? "of a fix, quarantined work starts"
        : "without a fix, quarantined work gets an attempt, and then the shortest quarantine",
      Effect.fnUntraced(function* (kind, { pick }, log) {
        const { begin, crashes, deploy, fixed, hosts, pass, redeploy, state } = yield* withWork(
          kind,
          pick([1, 2, 3, 5])
        )
        const hasDied = (times: number) => log.some((line) => line.includes(`because ${times} processes`))
        yield* begin
        for (let waited = 0; !hasDied(4) && waited < 900; waited++) yield* pass(1)
        assert.isTrue(hasDied(4))
        yield* pass(40)
        const before = crashes.length
        if (pick([true, false, false])) {
          if (hasFix) for (const host of hosts) fixed.add(host)
          yield* redeploy
        } else {
          for (const left = new Set(hosts); left.size > 0; yield* pass(pick([5, 25]))) {
            const host = pick([...left])
            left.delete(host)
            if (hasFix) fixed.add(host)
            yield* deploy(host)
          }
        }
        yield* pass(10)
        assert.strictEqual(state.isDone, hasFix)
        yield* pass(100)
        assert.oneOf(crashes.length - before, hasFix ? [0] : [2, 3])
        assert.isFalse(hasDied(5))
        const most = hosts.length - Math.min(...crashes.map(({ left }) => left))
        if (hosts.length > 1) assert.isBelow(most, hosts.length)
        return `${before} crashes before the deploy, at most ${most} of ${hosts.length} servers down at once`
      })
    )
  }
})

describe("two pieces of crashing work", { timeout: 300_000 }, () => {
  worlds(
    "never take all servers down, and are both done after a fix",
    Effect.fnUntraced(function* (kind, { pick }) {
      // A message and a setup would be the work of the same entity.
      const pairs = kind === "message" || kind === "setup" ? (["activity", "singleton"] as const) : kinds
      const second = pick(pairs.filter((each) => each !== kind))
      const world = yield* withWork(kind, pick([2, 2, 3, 4]), "dies", second)
      const { begin, beginWork, crashes, deploy, fixed, gaps, hosts, pass, state } = world
      yield* begin
      // Nothing holds back the very first attempt, so it is made while no server is down.
      yield* pass(pick([15, 25, 50]))
      yield* beginWork(second)
      yield* pass(240)
      const most = hosts.length - Math.min(...crashes.map(({ left }) => left))
      const context = `beside a ${second}, with these gaps: ${gaps().join(", ")}`
      assert.isBelow(most, hosts.length, context)
      assert.isAtMost(crashes.length, 10, context)
      const [crashed, started] = [crashes.length, state.starts]
      for (const host of hosts) {
        fixed.add(host)
        yield* Effect.andThen(deploy(host), pass(5))
      }
      yield* pass(15)
      assert.isAtLeast(state.starts - started - (crashes.length - crashed), 2, context)
      return `${crashed} crashes, at most ${most} of ${hosts.length} servers down at once`
    })
  )
})

describe("an ordinary call", () => {
  it.effect.each([2, 3])("fails once it has ended two processes, and leaves one of %i servers up", (servers) =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, crashes, pass, run } = yield* withWork("call", servers)
        const call = yield* begin
        yield* pass(10)
        const error = yield* run(Effect.flip(Fiber.join(call)))
        assert.match(
          String(error),
          /the call Ask to Importer "bad" is not repeated again, because node@web-\d and node@web-\d went down/
        )
        assert.lengthOf(crashes, 2)
        assert.isAbove(crashes[1]!.left, 0)
      })
    )
  )

  it.effect("is repeated through any number of deploys and one crash", () =>
    test(
      Effect.fnUntraced(function* () {
        const { begin, crashes, deploy, hosts, pass, run, state } = yield* withWork("call", 1)
        const call = yield* begin
        while (crashes.length === 0) yield* pass(0.25)
        state.mode = "lasts"
        yield* pass(8)
        for (let deploys = 0; deploys < 3; deploys++) yield* Effect.andThen(deploy(hosts[0]!), pass(3))
        state.mode = "works"
        yield* deploy(hosts[0]!)
        yield* run(Fiber.join(call))
        assert.strictEqual(state.starts, 6)
      })
    )
  )
})

describe("crashing work among kills, deploys and partitions", () => {
  it.effect.each(seeds("1-3", "1-60"))(
    "drops no healthy message and spares the last server, with the seed %i",
    (seed) =>
      test(
        Effect.fnUntraced(function* () {
          const { below, pick } = diceOf(`crashing work ${seed}`)
          const world = yield* withWork(pick(kinds), 2 + below(2))
          const { begin, crashes, deploy, handled, hosts, kill, network, now, pass, post } = world
          const faults = {
            deploy,
            kill,
            partition: (host: string) => Effect.all([network.partition([[host]]), pass(15), network.heal])
          }
          /** The times at which a fault, and not the work, was keeping a server down. */
          const outages: Array<readonly [from: number, to: number]> = []
          yield* begin
          for (let step = 0; step < 6; step++) {
            yield* pass(4 + below(8))
            yield* post(`${step}`)
            const from = now()
            yield* faults[pick(["deploy", "deploy", "kill", "partition"] as const)](pick(hosts))
            outages.push([from, now() + 2_500])
          }
          for (let waited = 0; handled.size < 6 && waited < 200; waited++) yield* pass(1)
          assert.strictEqual(handled.size, 6)
          const isExcused = (at: number) => outages.some(([from, to]) => at >= from && at <= to)
          assert.isEmpty(crashes.filter(({ at, left }) => left === 0 && !isExcused(at)))
          assert.isAtMost(crashes.length, 4)
        })
      )
  )
})
