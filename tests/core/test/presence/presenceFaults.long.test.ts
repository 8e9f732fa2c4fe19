import { assert, describe, it } from "@effect/vitest"
import { seeds, sized } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as TestClock from "effect/testing/TestClock"
import { nodes } from "../support/channels.ts"
import { follow, held, openNumbers, textOf, untilShown } from "../support/presences.ts"
import { allSee, makeWorld, type TestNode, until } from "../support/world.ts"

const names = ["a", "b", "c", "d", "e"]

const below = (bound: number) => Random.nextIntBetween(0, bound, { halfOpen: true })

/** Opens a presence with a subscriber. `values` has what its program has published. */
const participate = Effect.fnUntraced(function* (node: TestNode) {
  const { end, it: presence } = yield* held(openNumbers(node))
  const changes = yield* follow(presence)
  const values = new Map<string, { readonly value: number; readonly end: Effect.Effect<void> }>()
  const write = Effect.fnUntraced(function* (key: string, value: number | undefined) {
    const before = values.get(key)
    if (value === undefined) values.delete(key)
    else values.set(key, { value, end: (yield* held(presence.publish(key, value))).end })
    if (before !== undefined) yield* before.end
  })
  return { node, presence, changes, values, write, end }
})

const many = Array.from({ length: sized(8, 20) }, (_, index) => `n${index}`)

describe("the members and subscribers of a presence", () => {
  it.effect.each(seeds("1-5,20", 20))(
    "agree after cuts, partitions, pauses, restarts and reopening (seed %i)",
    (seed) =>
      Effect.gen(function* () {
        const world = yield* makeWorld({ seed, latency: 1 + seed, jitter: seed % 5 })
        const { network } = world
        const places = yield* Effect.forEach(yield* world.startAll(names), participate)
        for (let step = 0; step < 100; step++) {
          const index = yield* below(names.length)
          const place = places[index]
          assert(place !== undefined)
          const { name } = place.node
          const other = names[(index + 1 + (yield* below(4))) % names.length] as string
          const dice = yield* below(100)
          if (dice < 55) yield* place.write(`k${yield* below(4)}`, dice < 15 ? undefined : step)
          else if (dice < 72) yield* network.cut(name, other)
          else if (dice < 76) yield* network.partition([names.slice(0, 1 + (yield* below(4)))])
          else if (dice < 79) yield* network.blackhole({ from: name, to: other })
          else if (dice < 86) yield* network.heal
          else if (dice < 89) {
            yield* network.pause(name)
            yield* TestClock.adjust(yield* below(9_000))
            yield* network.resume(name)
          } else if (dice < 96) {
            yield* place.end
            yield* TestClock.adjust((yield* below(2)) * 30)
            places[index] = yield* participate(place.node)
          } else {
            yield* Effect.forkChild(world.kill(place.node), { startImmediately: true })
            yield* TestClock.adjust((yield* below(3)) * 1_000)
            yield* network.restart(name)
            places[index] = yield* participate(yield* world.start(name, { peers: names }))
          }
          yield* TestClock.adjust(yield* below((yield* below(4)) === 0 ? 3_000 : 40))
        }
        yield* network.heal
        const truth = places
          .flatMap(({ node, values }) => Array.from(values, ([key, { value }]) => `${node.name}:${key}=${value}`))
          .toSorted()
          .join(" ")
        const isMeshed = Effect.map(
          Effect.forEach(places, ({ node }) => node.cluster.members),
          (lists) => lists.flat().filter(({ state }) => state === "alive").length === names.length ** 2
        )
        yield* TestClock.adjust("10 seconds")
        yield* until("all are linked", isMeshed, 200_000, 500)
        yield* TestClock.adjust("1 second")
        for (const { changes, node, presence } of places) {
          assert.deepStrictEqual([yield* textOf(presence), changes.text()], [truth, truth], node.name)
        }
      }).pipe(Random.withSeed(seed))
  )

  it.effect(`agree among ${many.length} members with 250 entries each, after cuts and a partition`, () =>
    Effect.gen(function* () {
      const { network, started } = yield* nodes(many)
      const places = yield* Effect.forEach(started, participate)
      for (const { presence } of places) for (let key = 0; key < 249; key++) yield* presence.publish(`user${key}`, key)
      for (let round = 0; round < 10; round++) {
        for (const { write } of places) yield* write("round", round)
        yield* network.cut(`n${round % many.length}`, `n${(round + many.length / 2) % many.length}`)
        if (round === 2) yield* network.partition([many.slice(0, 3)])
        yield* TestClock.adjust("1 second")
      }
      yield* network.heal
      yield* until("a full mesh", allSee(started, many))
      const truth = many
        .flatMap((name) => [`${name}:round=9`, ...Array.from({ length: 249 }, (_, key) => `${name}:user${key}=${key}`)])
        .toSorted()
        .join(" ")
      for (const { presence } of places) yield* untilShown(presence, truth)
      yield* TestClock.adjust("100 millis")
      for (const { changes } of places) assert.isTrue(changes.text() === truth)
    })
  )
})
