/**
 * Puts the crash guard through random deploys, which must not hold up healthy work and have to release fixed work. `crashWorlds.test.ts`
 * mixes crashing work with other faults. Run this with `--reporter=verbose` to see the figures of each world.
 */
import { assert, describe, it } from "@effect/vitest"
import { Leader } from "@gc/core"
import { seeds } from "@gc/harness/size"
import { Effect, Layer, Random, type Scope } from "effect"
import { type Process, supervised } from "../support/supervised.ts"

const pick = <A>(choices: ReadonlyArray<A>) =>
  Effect.map(Random.nextIntBetween(0, choices.length - 1), (index) => choices[index] as A)

const hostsOf = (count: number) => Array.from({ length: count }, (_, index) => `web-${index + 1}`)

/** Returns a function that makes a job or a schedule of some work, with or without a store. */
const kindsOfWork = Effect.gen(function* () {
  const values = new Map<string, string>()
  const store = Effect.succeed<Leader.Store>({
    get: (key) => Effect.sync(() => values.get(key)),
    set: (key, value) => Effect.sync(() => void values.set(key, value))
  })
  const options = { cron: "*/10 * * * * *", catchUp: "1 day", ...((yield* Random.nextBoolean) && { store }) } as const
  return (kind: "job" | "schedule", name: string, work: Effect.Effect<unknown>) =>
    kind === "job" ? Leader.layer(name, Effect.forever(work)) : Leader.layerSchedule(name, options, () => work)
})

/** Declares a test for each seed. Its world returns the figures to report. */
const worlds = (name: string, world: (seed: number) => Effect.Effect<string, unknown, Scope.Scope>): void => {
  for (const seed of seeds("2-3", "1-60")) {
    it.effect(`${name} (seed ${seed})`, ({ annotate }) =>
      Effect.flatMap(Random.withSeed(world(seed), `${name} ${seed}`), (figures) =>
        Effect.promise(() => annotate(figures))
      )
    )
  }
}

/** Runs a healthy job and a schedule that is nearly always busy, and kills every server once. Returns the longest wait, in seconds. */
const replaceAll = Effect.fnUntraced(function* (seed: number, hasSignal: boolean) {
  const hosts = hostsOf(yield* pick([2, 3, 6, 12]))
  const [shortest, longest] = yield* pick([
    [20, 20],
    [20, 60],
    [45, 45],
    [20, 300]
  ] as const)
  const restartDelay = yield* pick(hosts.length > 3 ? [2, 15, 50] : [2, 15])
  const layerOf = yield* kindsOfWork
  const last = { job: { host: "", at: 0 }, schedule: { host: "", at: 0 } }
  let now = (): number => 0
  let wait = 0
  const app = ({ host }: Process) => {
    const tick = (kind: keyof typeof last) =>
      Effect.suspend(() => {
        wait = Math.max(wait, now() - last[kind].at)
        last[kind] = { host, at: now() }
        return Effect.sleep(1_000)
      })
    return Layer.merge(
      layerOf("job", `outbox-${seed}`, tick("job")),
      layerOf("schedule", `billing-${seed}`, Effect.replicateEffect(tick("schedule"), 9))
    )
  }
  const servers = yield* supervised(hosts, app, seed, restartDelay * 1_000)
  now = servers.now
  yield* servers.pass(25)
  wait = 0
  for (const left = new Set(hosts); left.size > 0;) {
    // The worst deploy hits the work whenever it can.
    const working = [last.job.host, last.schedule.host].filter((host) => left.has(host))
    const host = yield* pick(working.length > 0 && seed % 4 > 0 ? working : [...left])
    left.delete(host)
    if (hasSignal) yield* Effect.andThen(servers.signal(host), servers.pass(yield* pick([0.05, 1, 5])))
    yield* servers.end(host, "kill")
    yield* servers.pass(yield* Random.nextIntBetween(shortest, longest))
  }
  yield* servers.pass(50)
  const seconds = Math.max(wait, now() - last.job.at, now() - last.schedule.at) / 1_000
  const figures = `${hosts.length} servers, ${shortest} to ${longest} s apart, longest wait ${Math.ceil(seconds)} s`
  return { figures, lines: servers.linesAbout("went down while"), seconds }
})

/**
 * Starts servers with one or two pieces of work that crash every process which lacks the fix. `delays` are the seconds that a restart
 * may take with more than two servers. Two need a quick one, because the first death only holds the work back for five seconds.
 */
const withCulprits = Effect.fnUntraced(function* (seed: number, delays = [1, 4]) {
  const hosts = hostsOf(yield* pick([2, 2, 3, 4, 6]))
  const layerOf = yield* kindsOfWork
  const fixed = new Set<string>()
  const culprits = yield* Effect.forEach(["export", "import"].slice(0, 1 + (seed % 2)), (name) =>
    Effect.map(Effect.all([pick(["job", "schedule"] as const), pick([0, 300, 4_000])]), ([kind, fuse]) => ({
      name: `${name}-${seed}`,
      kind,
      fuse,
      /** When the work began on a process with the bug, and on one with the fix. */
      attempts: [] as Array<number>,
      successes: [] as Array<number>,
      hostsOfSuccesses: [] as Array<string>
    }))
  )
  let now = (): number => 0
  /** When work began to crash the only server that was up. */
  const loneAttempts: Array<number> = []
  const app = ({ crash, host }: Process) => {
    const hasFix = fixed.has(host)
    const layers = culprits.map(({ attempts, fuse, hostsOfSuccesses, kind, name, successes }) => {
      const work = Effect.suspend(() => {
        void (hasFix ? successes : attempts).push(now())
        if (hasFix) hostsOfSuccesses.push(host)
        if (!hasFix && servers.up.size === 1) loneAttempts.push(now())
        return hasFix ? Effect.sleep(1_000) : Effect.andThen(Effect.sleep(fuse), crash)
      })
      return layerOf(kind, name, work)
    })
    return Layer.mergeAll(Layer.empty, ...layers)
  }
  const restartDelay = yield* pick(hosts.length > 2 ? delays : [1, 4])
  const servers = yield* supervised(hosts, app, seed, restartDelay * 1_000)
  now = servers.now
  /** The seconds that a deploy needs to start a server. While it replaces one of two, the other has to wait for it. */
  const startTime = hosts.length === 2 && seed % 3 > 0 ? 20 : restartDelay

  /** Waits until all work is in a quarantine of at least eight minutes, and then replaces every server in an orderly way. */
  const deploy = Effect.fnUntraced(function* (hasFix: boolean) {
    const isHeld = ({ name }: { readonly name: string }) =>
      servers.linesAbout(name).some((line) => line.includes("because 4 proc"))
    while (!culprits.every(isHeld) && now() < 450_000) yield* servers.pass(1)
    assert.isTrue(culprits.every(isHeld), JSON.stringify({ hosts, culprits }))
    yield* servers.pass(yield* pick([6, 40]))
    const [beganAt, gap] = [now(), yield* pick([6, 25])]
    let endedAt = beganAt
    // A deploy usually replaces the oldest server first.
    for (const host of (yield* Random.nextBoolean) ? [...servers.up.keys()] : yield* Random.shuffle(hosts)) {
      while (servers.up.size < hosts.length) yield* servers.pass(1)
      if (hasFix) fixed.add(host)
      yield* servers.end(host, "stop", startTime * 1_000)
      endedAt = now()
      yield* servers.pass(gap)
    }
    yield* servers.pass(startTime + 15)
    return { beganAt, endedAt }
  })
  const checkServers = (): string => {
    const most = servers.takeMostCrashed()
    assert.isBelow(most, hosts.length, JSON.stringify(culprits))
    assert.isEmpty(loneAttempts, JSON.stringify({ loneAttempts, culprits }))
    return `at most ${most} of ${hosts.length} servers down at once`
  }
  return { checkServers, culprits, deploy, servers, startTime }
})

describe("healthy work", () => {
  worlds("waits at most 45 seconds in a deploy that kills its servers", (seed) =>
    Effect.map(replaceAll(seed, false), ({ figures, seconds }) => (assert.isAtMost(seconds, 45, figures), figures))
  )

  worlds("is never quarantined if each server gets a signal before it is killed", (seed) =>
    Effect.map(replaceAll(seed, true), ({ figures, lines }) => (assert.isEmpty(lines, figures), figures))
  )
})

describe("crashing work", () => {
  worlds(
    "never takes all servers down, and is attempted less and less often",
    Effect.fnUntraced(function* (seed) {
      const { checkServers, culprits, servers } = yield* withCulprits(seed, [1, 4, 20])
      yield* servers.pass(900)
      for (const { attempts } of culprits) assert.oneOf(attempts.length, [5, 6], JSON.stringify(culprits))
      return checkServers()
    })
  )

  worlds(
    "starts as soon as a deploy has brought the fix",
    Effect.fnUntraced(function* (seed) {
      const { checkServers, culprits, deploy, startTime } = yield* withCulprits(seed)
      const { beganAt, endedAt } = yield* deploy(true)
      const context = JSON.stringify({ beganAt, endedAt, culprits })
      const delay = Math.max(...culprits.map(({ successes }) => (successes[0] ?? Infinity) - endedAt)) / 1_000
      assert.isAtMost(delay, Math.max(6, startTime + 2), context)
      assert.isEmpty(
        culprits.flatMap(({ attempts }) => attempts.filter((at) => at > beganAt)),
        context
      )
      return `started ${Math.max(0, Math.ceil(delay))} s after the last stop, ${checkServers()}`
    })
  )

  worlds(
    "waits at most 45 seconds if its server is killed after the fix",
    Effect.fnUntraced(function* (seed) {
      const { culprits, deploy, servers } = yield* withCulprits(seed)
      yield* deploy(true)
      yield* servers.pass(yield* pick([1, 50, 200]))
      const { successes, hostsOfSuccesses } = culprits[0]!
      const killedAt = servers.now()
      yield* servers.end(hostsOfSuccesses.at(-1)!, "kill")
      yield* servers.pass(50)
      const wait = ((successes.find((at) => at > killedAt) ?? Infinity) - killedAt) / 1_000
      assert.isAtMost(wait, 45)
      return `waited ${Math.ceil(wait)} s`
    })
  )

  worlds(
    "gets an early attempt after a deploy without the fix, and then the shortest quarantine",
    Effect.fnUntraced(function* (seed) {
      const { checkServers, culprits, deploy, servers } = yield* withCulprits(seed)
      const { beganAt, endedAt } = yield* deploy(false)
      yield* servers.pass(200)
      // A deploy can stop the other of two servers while the attempt is in progress. The count then begins again without the dead.
      const isDuringStop = (at: number) => at <= endedAt && at > endedAt - 4_005
      if (servers.fewest() === 0 && culprits.some(({ attempts }) => attempts.some(isDuringStop))) {
        assert.match(servers.linesAbout("is quarantined").at(-1) ?? "", /because [34] processes/)
        return "the deploy stopped the only other server during the attempt"
      }
      for (const { attempts, name } of culprits) {
        const { length } = attempts.filter((at) => at > beganAt)
        // If the attempt comes before the last step, that step can replace the only server that is older than its crash.
        assert.oneOf(length, [3, 4], JSON.stringify({ beganAt, culprits }))
        assert.match(servers.linesAbout(name).at(-1) ?? "", /because [34] processes/)
      }
      return checkServers()
    })
  )
})
