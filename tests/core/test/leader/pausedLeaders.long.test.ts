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

/** These keep the leader from meeting its successor before it continues, so both may run the job for a while. */
const hindrances = [
  "its network returns late",
  "all its former members have gone",
  "it pauses again before they meet",
  "its successor has had a pause too",
  "settle is 0",
  "peer exchange is off"
] as const
type Twist = (typeof hindrances)[number] | "its neighbour restarts" | "none"

const situation = Effect.fnUntraced(function* (seed: number, twist: Twist) {
  const isHindered = hindrances.some((each) => each === twist)
  const isLate = /late|again|too/.test(twist)
  const kind = yield* pick(kinds)
  const names = "abcdefghijklmnopqrst".split("").slice(0, yield* pick([2, 2, 3, 3, 3, 4, 5, 20]))
  // A replacement joins during the pause, so the leader has never heard of it.
  const successor =
    twist === "its successor has had a pause too"
      ? "b"
      : twist === "none" || isLate
        ? yield* pick(["b", "replacement"])
        : "replacement"
  const settle = successor === "b" ? yield* pick([0, 3_000]) : twist === "settle is 0" ? 0 : 3_000
  const peerExchange = twist !== "peer exchange is off"
  // Another candidate may be paused too, as on the same machine. It keeps its link to the leader.
  const frozen = names.includes("c") ? yield* pick([["a"], ["a", "c"]]) : ["a"]
  const latency = yield* pick([1, 5, 40])
  const world = yield* makeWorld({ seed, latency })
  let paused = 0
  const clocks = new Map<string, Clock.Clock>()
  const start = (name: string, peers: ReadonlyArray<string>) => {
    const transport = world.network.transport(name, { port: 4370 })
    const timers = pausable(world.network.clock(name), kind, () => (frozen.includes(name) ? paused : 0))
    clocks.set(name, timers)
    return world.start(name, { peerExchange, peers, timers, transport })
  }
  const nodes = yield* Effect.forEach(names, (name) => start(name, names))
  yield* until("a full mesh", allSee(nodes, names))

  const log: Array<string> = []
  const take = (node: TestNode) => {
    const note = (what: string) => Effect.sync(() => log.push(`${node.name} ${what}`))
    const work = node.name === "a" ? Effect.schedule(note("works"), Schedule.spaced(200)) : Effect.never
    const job = Effect.onInterrupt(Effect.andThen(note("starts"), work), () => note("stops"))
    const clock = clocks.get(node.name) as Clock.Clock
    const run = Effect.provideService(on(node, Leader.run("report", job, { settle })), Clock.Clock, clock)
    return Effect.andThen(Effect.forkScoped(run), TestClock.adjust("500 millis"))
  }
  yield* Effect.forEach(
    nodes.filter(({ name }) => successor === "b" || frozen.includes(name)),
    take
  )
  yield* TestClock.adjust(yield* Random.nextIntBetween(4_000, 8_000))
  assert.deepStrictEqual([...new Set(log.splice(0))], ["a starts", "a works"])

  if (twist === "its successor has had a pause too") {
    yield* world.network.pause("b")
    yield* TestClock.adjust(yield* pick([5_000, 90_000]))
    yield* world.network.resume("b")
    yield* until("b is back", allSee(nodes, names))
    yield* TestClock.adjust("5 seconds")
    assert.deepStrictEqual([...new Set(log.splice(0))], ["a works"])
  }

  const pausedAt = yield* Clock.currentTimeMillis
  for (const name of frozen) yield* world.network.pause(name)
  if (successor !== "b") {
    yield* TestClock.adjust(yield* pick([0, 10_000]))
    if (twist === "its neighbour restarts") {
      const b = nodes[1] as TestNode
      yield* Effect.forkScoped(b.stop)
      yield* TestClock.adjust("8 seconds")
      nodes[1] = yield* start("b", names)
    }
    const mustList = !peerExchange || twist === "all its former members have gone"
    const replacement = yield* start(successor, mustList ? names : yield* pick([names, ["b"]]))
    nodes.push(replacement)
    yield* take(replacement)
  }
  yield* until(
    "a successor",
    Effect.sync(() => log.length > 0)
  )
  const gone = twist === "all its former members have gone" ? names.filter((name) => !frozen.includes(name)) : []
  const staying = nodes.filter(({ name }) => !gone.includes(name))
  for (const node of nodes) if (gone.includes(node.name)) yield* world.kill(node)
  // Only the successor can dial now, and after a minute of failures it does that rarely.
  if (gone.length > 0) yield* TestClock.adjust(yield* Random.nextIntBetween(60_000, 90_000))
  if (isLate) yield* world.network.partition([frozen])
  // A newcomer that can't find the leader starts the job within moments. That is no takeover unless the pause is long.
  if (isHindered) yield* TestClock.adjust(Math.max(0, pausedAt + 5_000 - (yield* Clock.currentTimeMillis)))
  yield* TestClock.adjust(yield* Random.nextIntBetween(0, yield* pick([0, 2_000, 40_000])))
  paused = (yield* Clock.currentTimeMillis) - pausedAt
  // If the other candidate resumes well before the leader, it is the oldest one that it can see.
  const order = yield* Random.shuffle(frozen)
  const gap = kind.postponed === 0 ? yield* pick([0, 15_000]) : 0
  for (const name of order) {
    yield* world.network.resume(name)
    if (gap > 0) yield* TestClock.adjust(gap)
  }
  if (twist === "it pauses again before they meet") {
    yield* TestClock.adjust(yield* Random.nextIntBetween(0, 10_000))
    const again = yield* pick([3_500, 10_000, 90_000])
    for (const name of frozen) yield* world.network.pause(name)
    yield* TestClock.adjust(again)
    paused += again
    for (const name of frozen) yield* world.network.resume(name)
  }
  if (isLate) {
    yield* TestClock.adjust(yield* Random.nextIntBetween(1_000, 20_000))
    yield* world.network.heal
  }
  const members = staying.map(({ name }) => name)
  yield* until("a full mesh again", allSee(staying, members))
  yield* TestClock.adjust("10 seconds")
  const about = JSON.stringify({ kind: kind.kind, nodes: names.length, successor, settle, latency, paused, order, gap })
  if (!isHindered) return assert.deepStrictEqual([...new Set(log)], [`${successor} starts`, "a stops"], about)
  const linesOf = (name: string) => log.filter((line) => line.startsWith(`${name} `))
  assert.deepStrictEqual(linesOf(successor), [`${successor} starts`], about)
  for (const name of frozen)
    assert.oneOf(linesOf(name).at(-1), name === "a" ? ["a stops"] : ["c stops", undefined], about)
})

// The seeds 1, 10, 18 and 20 to 22 have twenty nodes, and each costs as much as dozens of the others. The brief size has one of them.
it.effect.each(seeds("1-9,11-17,19,23-30,5625,5851", 400))(
  "a paused leader leaves the job to its successor, seed %i",
  (seed) => Random.withSeed(situation(seed, "none"), seed)
)

it.effect.each(seeds("2-9,16,40,253", 200))(
  "it does so too if its neighbour has restarted meanwhile, seed %i",
  (seed) => Random.withSeed(situation(seed, "its neighbour restarts"), seed)
)

for (const hindrance of hindrances) {
  it.effect.each(seeds("2-4,9", 50))(`it gives way as soon as they meet if ${hindrance}, seed %i`, (seed) =>
    Random.withSeed(situation(seed, hindrance), seed)
  )
}
