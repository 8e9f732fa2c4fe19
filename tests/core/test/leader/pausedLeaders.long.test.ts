/** Pauses a leader in random ways until another node has taken over, and checks that the job stays there. */
import { assert, it } from "@effect/vitest"
import { Leader } from "@gc/core"
import { seeds } from "@gc/harness/size"
import { Clock, Duration, Effect, Random, Schedule } from "effect"
import { TestClock } from "effect/testing"
import { on } from "../support/channels.ts"
import { allSee, makeWorld, type TestNode, until } from "../support/world.ts"

/** For each kind of pause: whether the monotonic clock counts it, and the share of the timers that don't. */
const kinds = [
  { kind: "a stopped process", isCounted: true, postponed: 0 },
  { kind: "a process that stops while it sets timers", isCounted: true, postponed: 0.5 },
  { kind: "a sleeping machine", isCounted: false, postponed: 1 }
]
type Kind = (typeof kinds)[number]

const pick = <A>(choices: ReadonlyArray<A>) =>
  Effect.map(Random.nextIntBetween(0, choices.length - 1), (index) => choices[index] as A)

/** Wraps the clock of a host. `paused` returns the milliseconds of its completed pause. */
const pausable = (clock: Clock.Clock, { isCounted, postponed }: Kind, paused: () => number): Clock.Clock => {
  const monotonic = () => clock.monotonicTimeNanosUnsafe() - BigInt(isCounted ? 0 : Math.round(paused() * 1e6))
  const awake = () => clock.currentTimeMillisUnsafe() - paused()
  const sleep = Effect.fnUntraced(function* (duration: Duration.Duration) {
    const [before, due] = [paused(), awake() + Duration.toMillis(duration)]
    yield* clock.sleep(duration)
    if (paused() > before && (yield* Random.next) < postponed) yield* clock.sleep(Duration.millis(due - awake()))
  })
  const own = { monotonicTimeNanosUnsafe: monotonic, monotonicTimeNanos: Effect.sync(monotonic), sleep }
  return Object.assign(Object.create(clock) as Clock.Clock, own)
}

const situation = Effect.fnUntraced(function* (seed: number) {
  const kind = yield* pick(kinds)
  const names = "abcdefghijklmnopqrst".split("").slice(0, yield* pick([2, 2, 3, 3, 3, 4, 5, 20]))
  // A replacement joins during the pause, so the leader has never heard of it.
  const successor = yield* pick(["b", "b", "replacement"])
  const settle = successor === "b" ? yield* pick([0, 3_000]) : 3_000
  const latency = yield* pick([1, 5, 40])
  const world = yield* makeWorld({ seed, latency })
  let paused = 0
  const transport = world.network.transport("a", { port: 4370 })
  const timers = pausable(world.network.clock("a"), kind, () => paused)
  const nodes = [
    yield* world.start("a", { peers: names, timers, transport }),
    ...(yield* world.startAll(names.slice(1), { peers: names }))
  ]
  yield* until("a full mesh", allSee(nodes, names))

  const log: Array<string> = []
  const take = (node: TestNode) => {
    const note = (what: string) => Effect.sync(() => log.push(`${node.name} ${what}`))
    const work = node.name === "a" ? Effect.schedule(note("works"), Schedule.spaced(200)) : Effect.never
    const job = Effect.onInterrupt(Effect.andThen(note("starts"), work), () => note("stops"))
    const clock = node.name === "a" ? timers : world.network.clock(node.host)
    const run = Effect.provideService(on(node, Leader.run("report", job, { settle })), Clock.Clock, clock)
    return Effect.andThen(Effect.forkScoped(run), TestClock.adjust("500 millis"))
  }
  yield* Effect.forEach(successor === "b" ? nodes : nodes.slice(0, 1), take)
  yield* TestClock.adjust(yield* Random.nextIntBetween(4_000, 8_000))
  assert.deepStrictEqual([...new Set(log.splice(0))], ["a starts", "a works"])

  const pausedAt = yield* Clock.currentTimeMillis
  yield* world.network.pause("a")
  if (successor !== "b") {
    yield* TestClock.adjust(yield* pick([0, 10_000]))
    const replacement = yield* world.start(successor, { peers: yield* pick([names, ["b"]]) })
    nodes.push(replacement)
    yield* take(replacement)
  }
  yield* until(
    "a successor",
    Effect.sync(() => log.length > 0)
  )
  yield* TestClock.adjust(yield* Random.nextIntBetween(0, yield* pick([0, 2_000, 40_000])))
  paused = (yield* Clock.currentTimeMillis) - pausedAt
  yield* world.network.resume("a")
  yield* until("a full mesh again", allSee(nodes, [...new Set([...names, successor])]))
  yield* TestClock.adjust("10 seconds")
  const about = JSON.stringify({ kind: kind.kind, nodes: names.length, successor, settle, latency, paused })
  assert.deepStrictEqual([...new Set(log)], [`${successor} starts`, "a stops"], about)
})

it.effect.each(seeds(40, 600))("a paused leader leaves the job to its successor, seed %i", (seed) =>
  Random.withSeed(situation(seed), seed)
)
