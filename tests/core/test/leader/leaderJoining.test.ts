import { assert, describe, it } from "@effect/vitest"
import type { Cluster } from "@gc/core/Cluster"
import * as Leader from "@gc/core/Leader"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as TestClock from "effect/testing/TestClock"
import { on } from "../support/channels.ts"
import { allSee, makeWorld, peersOf, type TestNode, until } from "../support/world.ts"
import { runSchedule } from "../support/schedules.ts"

/** The one-way delay to another region, in milliseconds. A handshake then takes longer than `settle`. */
const far = { latency: 900 }

/** Lets new fibers begin, before the clock jumps to the next timer. */
const step = TestClock.adjust(1)

type Job = (onStart: Effect.Effect<void>) => Effect.Effect<unknown, unknown, Cluster>

const running =
  (options?: Leader.Options): Job =>
  (onStart) =>
    Leader.run("mail", onStart, options)

const scheduled: Job = (onStart) =>
  runSchedule("mail", { cron: "* * * * * *", lastRun: Effect.undefined }, () => onStart)

/** Starts the nodes `seed` and `old`. `starts` contains the time at which each node first started the job. */
const makeCluster = Effect.fnUntraced(function* () {
  const world = yield* makeWorld()
  const starts = new Map<string, number>()
  const join = (name: string) => Effect.tap(world.start(name, { peers: ["seed"], detector: "wan" }), step)
  const stand = (node: TestNode, job = running()) => {
    const onStart = Effect.map(
      Clock.currentTimeMillis,
      (now) => void starts.set(node.name, starts.get(node.name) ?? now)
    )
    return Effect.andThen(Effect.forkScoped(on(node, job(onStart))), step)
  }
  const seed = yield* join("seed")
  const old = yield* join("old")
  yield* until("a cluster of two", allSee([seed, old], ["seed", "old"]))
  for (const host of ["new", "next"]) world.network.transport(host)
  const wait = Effect.andThen(
    TestClock.adjust("20 seconds"),
    Effect.sync(() => [...starts.keys()])
  )
  // Nodes need time to leave over a slow route.
  const finish = Effect.forEach(["seed", "old", "new", "next"], world.network.kill)
  return { network: world.network, seed, old, starts, join, stand, wait, finish }
})

describe("a candidate that is still connecting to the members", () => {
  const jobs = { job: running(), schedule: scheduled }

  it.effect.each(["job", "schedule"] as const)("doesn't take a %s over from a leader with high latency", (kind) =>
    Effect.gen(function* () {
      const { finish, join, network, old, stand, wait } = yield* makeCluster()
      yield* Effect.andThen(stand(old, jobs[kind]), wait)
      yield* network.latency(far, ["new", "old"])
      yield* stand(yield* join("new"), jobs[kind])
      const leaders = yield* wait
      yield* finish
      assert.deepStrictEqual(leaders, ["old"])
    })
  )

  it.effect("waits for the member list of a seed node that it reaches just before settle ends", () =>
    Effect.gen(function* () {
      const { finish, join, network, old, seed, stand, wait } = yield* makeCluster()
      yield* Effect.andThen(stand(old), wait)
      // The seed holds its list back for a second, because it is dialing a peer that doesn't answer.
      yield* network.blackhole(["seed", "next"])
      yield* network.blackhole(["new", "seed"])
      yield* network.latency({ latency: 100 }, ["new", "old"])
      const node = yield* join("new")
      yield* TestClock.adjust("400 millis")
      yield* stand(node)
      yield* TestClock.adjust("2 seconds")
      yield* network.reopen(["new", "seed"])
      yield* Effect.forkScoped(Effect.ignore(seed.cluster.connect(peersOf(["next"])[0]!)))
      const leaders = yield* wait
      yield* finish
      assert.deepStrictEqual(leaders, ["old"])
    })
  )

  it.effect("keeps waiting for a distant leader if it reaches minMembers only after settle", () =>
    Effect.gen(function* () {
      const { finish, join, network, old, stand, wait } = yield* makeCluster()
      yield* Effect.andThen(stand(old), wait)
      for (const host of ["new", "next"]) yield* network.latency(far, [host, "old"])
      const [first, second] = [yield* join("new"), yield* join("next")]
      yield* stand(first, running({ minMembers: 2, settle: "1 second" }))
      yield* TestClock.adjust("1500 millis")
      yield* stand(second, running({ minMembers: 2 }))
      const leaders = yield* wait
      yield* finish
      assert.deepStrictEqual(leaders, ["old"])
    })
  )

  it.effect.each([
    { when: "after settle if all members answer", isBlocked: false, settle: 3_000, after: 3_000 },
    { when: "after one dial if a member doesn't answer", isBlocked: true, settle: 3_000, after: 5_000 },
    { when: "immediately if settle is 0", isBlocked: true, settle: 0, after: 0 }
  ])("becomes the first leader $when", ({ after, isBlocked, settle }) =>
    Effect.gen(function* () {
      const { finish, join, network, stand, starts, wait } = yield* makeCluster()
      yield* wait
      if (isBlocked) yield* network.blackhole(["new", "old"])
      const since = yield* Clock.currentTimeMillis
      yield* stand(yield* join("new"), running({ settle }))
      yield* wait
      yield* finish
      assert.closeTo((starts.get("new") ?? Infinity) - since, after + 250, 250)
    })
  )
})
