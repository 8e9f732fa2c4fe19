import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Random from "effect/Random"
import * as TestClock from "effect/testing/TestClock"
import { nodes } from "../support/channels.ts"
import { follow, held, type Numbers, openNumbers, textOf } from "../support/presences.ts"
import { makeWorld, type TestNode, until } from "../support/world.ts"

const names = ["a", "b", "c"]

/** Names and keys that would be confused if they were joined in a simple way. `undefined` is the presence itself. */
const groups = [undefined, "", "t", "t:", "tk", "undefined", "\0"]
const keys = ["k", ":k", "kk", "t:k", "\u00001:tk", '["t","k"]']

const below = (bound: number) => Random.nextIntBetween(0, bound, { halfOpen: true })
const pick = <A>(all: ReadonlyArray<A>) => Effect.map(below(all.length), (index) => all[index] as A)
const groupOf = (presence: Numbers, group: string | undefined) =>
  group === undefined ? presence : presence.group(group)

/** Opens a presence. The model is `written`, which has the open publications in the order of their last writes. */
const participate = Effect.fnUntraced(function* (node: TestNode) {
  const { end, it: presence } = yield* held(openNumbers(node))
  const join = (group: string | undefined) =>
    Effect.map(follow(groupOf(presence, group)), (changes) => ({ group, ...changes }))
  const followers = yield* Effect.forEach(groups, join)
  const publish = (group: string | undefined, key: string, value: number) =>
    Effect.map(held(groupOf(presence, group).publish(key, value)), (entry) => ({ group, key, value, ...entry }))
  const written: Array<Effect.Success<ReturnType<typeof publish>>> = []
  return { node, presence, followers, written, join, publish, end }
})

type Place = Effect.Success<ReturnType<typeof participate>>

const assertAgreement = Effect.fnUntraced(function* (places: ReadonlyArray<Place>) {
  for (const group of groups) {
    const lines = places.flatMap(({ node, written }) =>
      written.flatMap((each) => (each.group === group ? [[`${node.name}:${each.key}`, each.value] as const] : []))
    )
    const truth = Array.from(new Map(lines), ([place, value]) => `${place}=${value}`).toSorted()
    for (const { followers, presence } of places) {
      const shown = groupOf(presence, group)
      assert.strictEqual(yield* textOf(shown), truth.join(" "))
      for (const each of followers) if (each.group === group) assert.strictEqual(each.text(), truth.join(" "))
      const found = (yield* Effect.forEach(keys, shown.get)).flat()
      assert.deepStrictEqual(found.map(({ key, node, value }) => `${node[0]}:${key}=${value}`).toSorted(), truth)
    }
  }
})

describe("the groups of a presence", () => {
  it.effect.each([1, 2, 3, 4, 5, 6])("show exactly their own entries after writes and faults (seed %i)", (seed) =>
    Effect.gen(function* () {
      const world = yield* makeWorld({ seed, latency: seed, jitter: seed % 3 })
      const { network } = world
      const places = yield* Effect.forEach(yield* world.startAll(names), participate)
      /** The group that each value was published to. */
      const origins = new Map<number, string | undefined>()
      for (let step = 1; step <= 180; step++) {
        const [index, dice, group] = [yield* below(names.length), yield* below(100), yield* pick(groups)]
        const { end, followers, join, node, publish, written } = places[index] as Place
        const takeOne = <A>(all: Array<A>) => Effect.map(below(all.length || 1), (at) => all.splice(at, 1))
        if (dice < 45) {
          written.push(yield* publish(group, yield* pick(keys), step))
          origins.set(step, group)
        } else if (dice < 57) {
          for (const entry of yield* takeOne(written)) {
            yield* entry.it.update(step)
            written.push({ ...entry, value: step })
            origins.set(step, entry.group)
          }
        } else if (dice < 72) for (const entry of yield* takeOne(written)) yield* entry.end
        else if (dice < 80) followers.push(yield* join(group))
        else if (dice < 86) for (const { fiber } of yield* takeOne(followers)) yield* Fiber.interrupt(fiber)
        else if (dice < 93) yield* network.cut(node.name, names[(index + 1) % names.length] as string)
        else if (dice < 96) yield* network.partition([[node.name]])
        else if (dice < 98) places[index] = yield* Effect.andThen(end, participate(node))
        else {
          yield* Effect.forkChild(world.kill(node), { startImmediately: true })
          yield* TestClock.adjust("1 second")
          yield* network.restart(node.name)
          places[index] = yield* participate(yield* world.start(node.name, { peers: names }))
        }
        yield* TestClock.adjust(yield* below((yield* below(8)) === 0 ? 3_000 : 30))
        if (step % 60 !== 0) continue

        yield* network.heal
        yield* TestClock.adjust("10 seconds")
        const isMeshed = Effect.map(
          Effect.forEach(places, (place) => place.node.cluster.members),
          (lists) => lists.flat().filter(({ state }) => state === "alive").length === names.length ** 2
        )
        yield* until("all are linked", isMeshed, 200_000, 500)
        yield* TestClock.adjust("1 second")
        yield* assertAgreement(places)
        // Not even for a moment has a follower seen a value of another group.
        for (const each of places.flatMap((place) => place.followers))
          for (const line of each.lines) assert.strictEqual(origins.get(Number(line.split("=")[1])), each.group)
      }
    }).pipe(Random.withSeed(seed))
  )

  it.effect("reject a name that isn't a string, and name the group of an invalid entry", () =>
    Effect.gen(function* () {
      const presence = yield* openNumbers((yield* nodes(["a"])).started[0] as TestNode)
      for (const name of [undefined, null, 7, ["t"]])
        assert.throws(() => presence.group(name as never), /option "group" is .*: expected a string/)
      const empty = yield* Effect.flip(presence.group("t").publish("", 1))
      assert.include(empty.message, 'presence x, group "t", key "": the key must be')
      for (const length of [4_096, 5_000]) {
        const long = yield* Effect.flip(presence.group("t".repeat(length)).publish("k", 1))
        assert.match(long.message, /^presence x, group "t{40}…", key "k": the group's name.* the limit.* is 4096$/)
      }
    })
  )

  it.effect("end their streams and become empty when the presence closes", () =>
    Effect.gen(function* () {
      const { end, it: presence } = yield* held(openNumbers((yield* nodes(["a"])).started[0] as TestNode))
      const group = presence.group("t")
      const { fiber } = yield* follow(group)
      yield* group.publish("k", 1)
      yield* end
      yield* Fiber.join(fiber)
      assert.isEmpty(yield* group.entries)
    })
  )
})
