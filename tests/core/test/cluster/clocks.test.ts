import { assert, describe, it } from "@effect/vitest"
import { Reason } from "@gc/core/unstable/Errors"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { allSee, eventsAbout, makeWorld, until } from "../support/world.ts"

const [hour, day] = [3_600_000, 86_400_000]
const today = 1_000 * day

const makeToday = Effect.andThen(TestClock.setTime(today), makeWorld())

describe("a node whose clock is wrong at the start", () => {
  for (const [wrongBy, own, other] of [
    [-3 * day, "clock_ahead", "clock_behind"],
    [3 * day, "clock_behind", "clock_ahead"]
  ] as const) {
    for (const dialer of ["a", "pi"]) {
      it.effect(`is logged by both nodes, and joins once it is set (${wrongBy / day} days, ${dialer} dials)`, () =>
        Effect.gen(function* () {
          const world = yield* makeToday
          world.wallOffsets.set("pi", wrongBy)
          const a = yield* world.start("a", { peers: dialer === "a" ? ["pi"] : [] })
          const pi = yield* world.start("pi", { peers: dialer === "pi" ? ["a"] : [] })
          yield* TestClock.adjust("5 minutes")
          assert.isTrue(yield* allSee([a], ["a"]))
          assert.deepStrictEqual(new Set(pi.warnings), new Set([Reason.sentence(own)]))
          assert.deepStrictEqual(new Set(a.warnings), new Set([Reason.sentence(other)]))
          world.wallOffsets.set("pi", 0)
          yield* until("both are members", allSee([a, pi], ["a", "pi"]), 6_000)
          if (wrongBy > 0) assert.closeTo(pi.cluster.self.generation, today, 1_000)
        })
      )
    }
  }

  it.effect("keeps its members, even through a restart, after all clocks are corrected from ahead", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      for (const host of ["a", "b"]) world.wallOffsets.set(host, 3 * day)
      const [a, b] = yield* world.startAll(["a", "b"])
      yield* until("both are members", allSee([a!, b!], ["a", "b"]))
      world.wallOffsets.clear()
      yield* TestClock.adjust("5 seconds")
      yield* world.network.cut("a", "b")
      yield* TestClock.adjust("20 seconds")
      assert.deepStrictEqual(eventsAbout(a!, "b"), ["Up"])
      yield* world.kill(b!)
      yield* world.network.restart("b")
      const again = yield* world.start("b", { peers: ["a"] })
      yield* until("both are members", allSee([a!, again], ["a", "b"]), 3_000)
    })
  )
})

describe("a node whose clock is days behind for a moment", () => {
  it.effect("keeps its original generation, and logs no warning when it reconnects", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const [a, b] = yield* world.startAll(["a", "b"])
      yield* until("both are members", allSee([a!, b!], ["a", "b"]))
      world.wallOffsets.set("a", -3 * day)
      yield* TestClock.adjust("5 seconds")
      world.wallOffsets.clear()
      yield* TestClock.adjust("5 seconds")
      yield* world.network.cut("a", "b")
      yield* TestClock.adjust("10 seconds")
      assert.deepStrictEqual([a!.cluster.self.generation, a!.warnings, eventsAbout(b!, "a")], [today, [], ["Up"]])
    })
  )
})

describe("a node whose machine has slept", () => {
  it.effect("admits a node that started during the sleep, and reports times by the current clock", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const laptop = yield* world.start("laptop", { peers: ["nobody"] })
      yield* TestClock.adjust("10 seconds")
      for (const host of ["laptop", "b"]) world.wallOffsets.set(host, 60 * hour)
      const b = yield* world.start("b", { peers: ["laptop"] })
      yield* until("both are members", allSee([laptop, b], ["b", "laptop"]), 1_000)
      const now = today + 60 * hour + 10_000
      const [link] = yield* laptop.cluster.links
      const [connected, missing] = yield* laptop.cluster.peers
      for (const moment of [link?.since, connected?.since, missing?.failure?.at, missing?.nextTryAt]) {
        assert.closeTo(moment ?? 0, now, 31_000)
      }
    })
  )

  it.effect("reports a message gap that begins before the sleep", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const [laptop] = yield* world.startAll(["laptop", "b"])
      const gap = yield* Effect.forkChild(Stream.runCollect(Stream.take(laptop!.cluster.messageGaps, 1)))
      yield* TestClock.adjust("10 seconds")
      world.wallOffsets.set("laptop", 8 * hour)
      yield* TestClock.adjust("2 seconds")
      yield* world.network.cut("laptop", "b")
      yield* TestClock.adjust("2 seconds")
      const [first] = yield* Fiber.join(gap)
      assert.closeTo(first?.since ?? 0, today + 10_000, 2_000)
    })
  )
})

describe("a process that is restored from a memory snapshot of a node", () => {
  it.effect("joins with the same instance id after the original has left", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const others = yield* world.startAll(["a", "b"])
      const first = yield* world.start("vm", { peers: ["a"] })
      yield* until("all are members", allSee([...others, first], ["a", "b", "vm"]))
      yield* Effect.forkChild(first.stop)
      yield* TestClock.adjust("1 minute")
      const restored = yield* world.start("vm", { peers: ["a"], memoryOf: first })
      assert.strictEqual(restored.cluster.self.instance, first.cluster.self.instance)
      yield* until("all are members", allSee([...others, restored], ["a", "b", "vm"]), 3_000)
      for (const other of others)
        assert.deepStrictEqual(eventsAbout(other, "vm"), ["Up", "Updated", "Left", "Removed", "Up"])
    })
  )

  it.effect("is seen with its own metadata if it joins after the original was declared down", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const a = yield* world.start("a")
      const first = yield* world.start("vm", { peers: ["a"], metadata: { step: "1" } })
      yield* first.cluster.updateMetadata({ step: "2" })
      yield* until("both are members", allSee([a], ["a", "vm"]))
      yield* world.kill(first)
      yield* until("vm is down", allSee([a], ["a"]))
      yield* world.network.restart("vm")
      yield* world.start("vm", { peers: ["a"], metadata: { step: "1" }, memoryOf: first })
      yield* until("both are members", allSee([a], ["a", "vm"]))
      assert.deepStrictEqual({ ...(yield* a.cluster.members)[1]?.metadata }, { step: "1" })
    })
  )

  it.effect("is seen with its own metadata if it joins before the original is declared down", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const a = yield* world.start("a")
      const first = yield* world.start("vm", { peers: ["a"], metadata: { step: "1" } })
      yield* until("both are members", allSee([a], ["a", "vm"]))
      yield* first.cluster.updateMetadata({ step: "2" })
      yield* TestClock.adjust("1 second")
      yield* world.network.partition([["vm"]])
      yield* world.kill(first)
      yield* world.network.restart("vm")
      yield* world.start("vm", { peers: ["a"], metadata: { step: "1" }, memoryOf: first })
      yield* world.network.heal
      yield* TestClock.adjust("10 seconds")
      assert.notInclude(eventsAbout(a, "vm").join(), "Down")
      assert.deepStrictEqual({ ...(yield* a.cluster.members)[1]?.metadata }, { step: "1" })
    })
  )

  it.effect("is logged as a name conflict while the original runs, and replaces it afterwards", () =>
    Effect.gen(function* () {
      const world = yield* makeToday
      const a = yield* world.start("a")
      const first = yield* world.start("vm", { peers: ["a"] })
      yield* until("both are members", allSee([a], ["a", "vm"]))
      const copy = yield* world.start("vm", { host: "copy", peers: ["a"], memoryOf: first })
      yield* TestClock.adjust("30 seconds")
      assert.deepStrictEqual(eventsAbout(a, "vm"), ["Up", "NameConflict"])
      assert.deepStrictEqual(eventsAbout(first, "a"), ["Up"])
      for (const { warnings } of [a, copy]) assert.include(warnings, Reason.sentence("name_conflict"))
      yield* world.kill(first)
      yield* until("the copy is a member", allSee([a, copy], ["a", "vm"]), 3_000)
    })
  )
})
