import { assert, describe, it } from "@effect/vitest"
import type { PeerStatus } from "@gc/core/Cluster"
import { Reason } from "@gc/core/unstable/Errors"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { nameOf } from "../support/channels.ts"
import { makeWorld, seenBy, until } from "../support/world.ts"

/** The name, the state and the reason of each peer. */
const short = (all: ReadonlyArray<PeerStatus>) =>
  all.map(({ addresses, failure, name, state }) => [name ?? addresses[0]?.host, state, failure?.reason])

describe("the peers of a node", () => {
  it.effect("list connected and missing peers, with the cause of a failure and the next attempt", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const a = yield* world.start("a", { peers: ["a", "b", "c", "x"] })
      const b = yield* world.start("b", { peers: ["a"] })
      yield* world.start("x", { peers: [], cookie: `hex:${"f".repeat(64)}` })
      yield* until(
        "a and b are linked",
        Effect.map(seenBy(a), (seen) => seen.includes("b"))
      )
      yield* TestClock.adjust("10 seconds")
      const all = yield* a.cluster.peers
      assert.deepStrictEqual(short(all), [
        [nameOf(b), "connected", undefined],
        ["a", "held", undefined],
        ["c", "waiting", "host_unknown"],
        ["x", "waiting", "wrong_cookie"]
      ])
      const [connected, own, missing] = all
      assert.strictEqual(own?.heldBecause, Reason.sentence("self_connect"))
      assert.isNotEmpty(connected?.sources)
      const now = yield* Clock.currentTimeMillis
      assert.isAbove(missing?.nextTryAt ?? 0, now)
      assert.isAtMost(missing?.failure?.at ?? Infinity, now)
      assert.strictEqual(missing?.failure?.remedy, Reason.explain("host_unknown").remedy)
    })
  )

  it.effect("say why a disconnected peer is not dialed again", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const a = yield* world.start("a", { peers: ["a", "b"] })
      const b = yield* world.start("b", { peers: ["a"] })
      yield* until(
        "a link",
        Effect.map(seenBy(a), (seen) => seen.includes("b"))
      )
      yield* a.cluster.disconnect(nameOf(b))
      yield* TestClock.adjust("1 minute")
      const [parted] = yield* a.cluster.peers
      assert.strictEqual(parted?.state, "held")
      assert.strictEqual(parted?.heldBecause, Reason.sentence("parted"))
    })
  )

  it.effect("are emitted again after changes, but not for each dial", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const a = yield* world.start("a", { peers: ["a", "b"] })
      const emitted: Array<ReadonlyArray<PeerStatus>> = []
      yield* Effect.forkScoped(Stream.runForEach(a.cluster.peerChanges, (all) => Effect.sync(() => emitted.push(all))))
      yield* TestClock.adjust("2 minutes")
      const before = emitted.length
      yield* TestClock.adjust("2 minutes")
      assert.isAtMost(emitted.length, before + 8, "only while a dial is in progress")
      const b = yield* world.start("b", { peers: ["a"] })
      yield* until(
        "a link",
        Effect.map(seenBy(a), (seen) => seen.includes("b"))
      )
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(short(emitted.at(-1) ?? []), [
        [nameOf(b), "connected", undefined],
        ["a", "held", undefined]
      ])
    })
  )
})
