/**
 * Puts 3 to 20 nodes through generated stalls, joins, leaves and failures, one at a time. Beside old values, it judges what each of them
 * costs: the lookups of the other nodes, and the waits of the writes.
 */
import { assert, describe, it } from "@effect/vitest"
import { seeds } from "@gc/harness/size"
import { Effect, Random, References } from "effect"
import {
  between,
  end,
  type Fixture,
  longestWait,
  makeFixture,
  oneOf,
  pause,
  type Server,
  slowestCommit
} from "./support/fixture.ts"

/** The milliseconds that a write may take beyond the event that it waits for, which is less than any lease. */
const moment = 1_000

/** What a situation may cost. The times are those of the virtual clock. */
interface Limits {
  /** Up to this time, the other nodes may look up no unchanged value. */
  readonly hitsUntil: number
  /** A write has to return by this time, or within a moment. */
  readonly writesBy: number
}

const free: Limits = { hitsUntil: Infinity, writesBy: 0 }

type Situation = (fixture: Fixture, one: Server, others: ReadonlyArray<Server>) => Effect.Effect<Limits, unknown>

/** Lets time pass, while these nodes write, and all nodes read. */
const work = Effect.fnUntraced(function* (fixture: Fixture, writers: ReadonlyArray<Server>, millis: number) {
  for (const until = fixture.now() + millis; fixture.now() < until;) {
    const writer = yield* oneOf(writers.filter(({ cache }) => cache !== undefined))
    if (!writer.isPaused) yield* fixture.change(writer, "answer")
    yield* fixture.pass(Math.min(until - fixture.now(), 400))
  }
})

/** Works until all others have declared a node down. Returns when the first of them could have, and when the last had. */
const workUntilDown = Effect.fnUntraced(function* (fixture: Fixture, one: Server, others: ReadonlyArray<Server>) {
  let hitsUntil = fixture.now()
  for (;;) {
    const lists = yield* Effect.forEach(others, (other) => fixture.lists(other, one))
    if (!lists.includes(false)) hitsUntil = fixture.now()
    if (!lists.includes(true)) return { hitsUntil, writesBy: fixture.now() }
    yield* work(fixture, others, 200)
  }
})

/** After these, all nodes still have their values. */
const harmless: Record<string, Situation> = {
  "a member stalls": Effect.fnUntraced(function* (fixture, one, others) {
    yield* pause(fixture, one, work(fixture, others, yield* between(1_000, 4_000)))
    return { ...free, writesBy: fixture.now() }
  }),
  "a member is replaced": Effect.fnUntraced(function* (fixture, one, others) {
    yield* Effect.andThen(fixture.change(one, "answer"), fixture.pass(slowestCommit + moment))
    yield* fixture.change(
      others.find(({ cache }) => cache !== undefined)!,
      "answer"
    )
    yield* Effect.andThen(end(fixture, one, "stop"), work(fixture, others, yield* oneOf([0, 3_000])))
    const next = yield* fixture.add(one.host, yield* fixture.start(one.host))
    yield* work(fixture, others, yield* oneOf([0, 400, 3_000]))
    if (one.cache !== undefined) yield* fixture.open(next)
    yield* work(fixture, [next, ...others], 3_000)
    return free
  }),
  "a script joins, writes and leaves": Effect.fnUntraced(function* (fixture) {
    const script = yield* fixture.add("script", yield* fixture.start("script"))
    if (yield* Random.nextBoolean) yield* fixture.open(script)
    yield* Effect.andThen(fixture.change(script, "answer"), fixture.pass(slowestCommit + moment))
    yield* end(fixture, script, "stop")
    return free
  }),
  // Every node runs for a moment, and is then busy for up to 2.5 seconds.
  "all servers are overloaded": Effect.fnUntraced(function* (fixture, one, others) {
    const dueAt = new Map([one, ...others].map((server) => [server, 0]))
    for (const until = fixture.now() + 15_000; fixture.now() < until; yield* fixture.pass(100)) {
      for (const [server, at] of dueAt) {
        if (at > fixture.now()) continue
        server.isPaused = !server.isPaused
        server.pauses++
        yield* fixture.network[server.isPaused ? "pause" : "resume"](server.host)
        dueAt.set(server, fixture.now() + (server.isPaused ? yield* between(500, 2_500) : 100))
      }
    }
    for (const server of dueAt.keys()) {
      server.isPaused = false
      server.pauses++
      yield* fixture.network.resume(server.host)
    }
    return free
  })
}

const failures: Record<string, Situation> = {
  "a member freezes": Effect.fnUntraced(function* (fixture, one, others) {
    let limits = free
    const freezing = Effect.map(workUntilDown(fixture, one, others), (found) => (limits = found))
    yield* pause(fixture, one, Effect.andThen(freezing, work(fixture, others, 3_000)))
    return limits
  }),
  "a member crashes": Effect.fnUntraced(function* (fixture, one, others) {
    const hitsUntil = fixture.now()
    yield* Effect.andThen(end(fixture, one, "kill"), work(fixture, others, 3_000))
    return { hitsUntil, writesBy: 0 }
  }),
  "a link breaks": Effect.fnUntraced(function* (fixture, one, others) {
    const [other, brokenAt] = [yield* oneOf(others), fixture.now()]
    yield* fixture.network.blackhole([one.host, other.host])
    yield* work(fixture, [one, other, yield* oneOf(others.filter(({ cache }) => cache !== undefined))], 2 * longestWait)
    yield* fixture.pass(slowestCommit + moment)
    return { hitsUntil: brokenAt, writesBy: brokenAt + longestWait - moment }
  })
}

const sizes = [3, 6, 20, 4, 17, 10]

const runSituations = Effect.fnUntraced(function* (seed: number) {
  const fixture = yield* makeFixture(seed, sizes[Math.floor(seed / 3) % sizes.length]!)
  const { now, pass, problems, servers, story, waits } = fixture
  // A node that has joined since keeps its values for a shorter time at first, so only its writes are judged.
  const founders = new Set(servers.values())
  yield* pass(3_000)
  const plan = [...(yield* Random.shuffle(Object.entries(harmless))), Object.entries(failures)[seed % 3]!]
  for (const [name, situation] of plan) {
    const [one, ...others] = yield* Random.shuffle(servers.values())
    const [startedAt, firstWait] = [now(), waits.length]
    story.push(`${startedAt}: ${name}, which is ${one!.host}`)
    const { hitsUntil, writesBy } = yield* situation(fixture, one!, others)
    yield* Effect.andThen(fixture.heal, pass(slowestCommit + 2 * moment))

    for (const { host, reloads } of [one!, ...others].filter((server) => founders.has(server))) {
      const early = reloads.filter((at) => at >= startedAt && at < hitsUntil)
      if (early.length > 0) problems.push(`when ${name}, ${host} looked up an unchanged value at ${early.join()}`)
    }
    for (const { from, host, to } of waits.slice(firstWait))
      if (to > Math.max(from, writesBy) + moment) problems.push(`when ${name}, ${host} waited from ${from} to ${to}`)
    if (name !== "all servers are overloaded" && !name.includes("script")) assert.isAbove(waits.length, firstWait)
  }
  assert.deepStrictEqual(problems, [], story.join("; "))
  assert.isTrue([...founders].every(({ cache, reloads }) => cache === undefined || reloads.length > 0))
})

describe("a cache through stalls, deploys and failures", () => {
  it.effect.each(seeds("0-8", "0-71"))(
    "keeps its hits, and lets no write wait longer than it has to (seed %i)",
    (seed) => runSituations(seed).pipe(Random.withSeed(seed), Effect.provideService(References.MinimumLogLevel, "None"))
  )
})
