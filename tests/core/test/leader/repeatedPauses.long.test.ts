/** Pauses the oldest candidate again and again, and checks that its job still gets done. */
import { assert, it } from "@effect/vitest"
import { Leader } from "@gc/core"
import { seeds } from "@gc/harness/size"
import { Clock, Effect, Random, Schedule } from "effect"
import { TestClock } from "effect/testing"
import { on } from "../support/channels.ts"
import { makeWorld, seenBy, type TestNode } from "../support/world.ts"

const situation = Effect.fnUntraced(function* (seed: number) {
  const size = yield* Random.choice([3, 3, 4, 5, 17])
  const role = yield* Random.choice(["leader", "next in line", "new candidate"])
  const hasRival = yield* Random.nextBoolean
  // These make a node suspect, count as a long pause, and get it declared down.
  const paused = yield* Random.choice([3_500, 4_600, 8_000, 20_000])
  const awake = yield* Random.nextIntBetween(1_000, 4_000)
  const latency = yield* Random.choice([1, 5, 40])
  const isAlone = (yield* Random.next) < 0.25
  const world = yield* makeWorld({ seed, latency })
  const nodes = yield* world.startAll("abcdefghijklmnopq".split("").slice(0, size))
  const [a, b, c] = nodes as [TestNode, TestNode, TestNode]

  let steps = 0
  const step = Effect.sync(() => steps++)
  const take = (node: TestNode, wait: number) =>
    on(node, Leader.run("report", Effect.repeat(step, Schedule.spaced(200)))).pipe(
      Effect.provideService(Clock.Clock, world.network.clock(node.host)),
      Effect.forkScoped,
      Effect.andThen(TestClock.adjust(wait))
    )
  if (role === "next in line") yield* take(c, 5_000)
  yield* take(a, role === "new candidate" ? 100 : 5_000)
  if (hasRival) yield* take(b, 100)
  yield* world.network.pause("a")
  yield* Effect.forEach(isAlone ? nodes.slice(1) : [c], world.kill)

  const { pause, resume } = world.network
  const round = Effect.all([pause("a"), TestClock.adjust(paused), resume("a"), TestClock.adjust(awake)])
  const about = JSON.stringify({ size, role, hasRival, paused, awake, latency, isAlone })
  // The candidate may not lead while a member that could have taken over hasn't answered and isn't known to be dead.
  yield* Effect.replicateEffect(round, 4)
  assert.notInclude(yield* seenBy(a), "c", about)
  // One round may be spent waiting for members that joined during the pause, but the next one may not.
  for (let pair = 1; pair <= 3; pair++) {
    const before = steps
    yield* Effect.andThen(round, round)
    assert.isAbove(steps, before, `pair ${pair} of ${about}`)
  }
})

it.effect.each(seeds(20, 200))("a job gets done although its oldest candidate keeps pausing, seed %i", (seed) =>
  Random.withSeed(situation(seed), seed)
)

/** A process that only runs for a little longer than `settle` could spend nearly all of that time waiting. */
const rhythm = Effect.fnUntraced(function* (seed: number) {
  const size = yield* Random.choice([2, 3])
  const paused = yield* Random.choice([5_000, 10_000, 70_000])
  const awake = yield* Random.nextIntBetween(2_800, seed % 2 === 0 ? 3_600 : 8_000)
  const world = yield* makeWorld({ seed })
  const [a] = (yield* world.startAll(["a", "b", "c"].slice(0, size))) as [TestNode]
  const leader = yield* Effect.provideService(on(a, Leader.make("report")), Clock.Clock, world.network.clock(a.host))
  yield* TestClock.adjust(5_000)

  const samples: Array<boolean> = []
  for (let round = 1; round <= 4; round++) {
    yield* Effect.all([world.network.pause("a"), TestClock.adjust(paused), world.network.resume("a")])
    for (let left = awake; left > 0; left -= 200) {
      yield* TestClock.adjust(Math.min(left, 200))
      samples.push(leader.isSelfUnsafe())
    }
  }
  assert.isAbove(samples.filter(Boolean).length / samples.length, 0.45, JSON.stringify({ size, paused, awake }))
})

it.effect.each(seeds(4, 200))("a leader that keeps pausing leads for half of the time in between, seed %i", (seed) =>
  Random.withSeed(rhythm(seed), seed)
)
