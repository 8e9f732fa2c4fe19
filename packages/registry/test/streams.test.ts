import { assert, describe, it } from "@effect/vitest"
import * as Registry from "@gc/registry"
import { TestNodes } from "@gc/testkit"
import { Context, Deferred, Effect, Fiber, Schema, Stream } from "effect"
import { TestClock } from "effect/testing"

class Refused extends Schema.TaggedError<Refused>()("Refused", {}) {}

class Runs extends Registry.Service<Runs>()("Runs", {
  name: "runs",
  input: Schema.String,
  output: Schema.String,
  yields: Schema.Int,
  error: Refused
}) {}

const setUp = Effect.gen(function* () {
  const net = yield* TestNodes.make(["a", "b"])
  const a = Context.get(yield* net.nodes.a.build(Runs.layer), Runs)
  const b = Context.get(yield* net.nodes.b.build(Runs.layer), Runs)
  return { ...net, a, b }
})

const fork = Effect.forkChild({ startImmediately: true })
const quiet = Stream.concat(Stream.make(1), Stream.never)

describe("a stream from a key", () => {
  it.effect("delivers all items before a declared error", () =>
    Effect.gen(function* () {
      const { a, b, run } = yield* setUp
      yield* a.hold("run", () => Stream.concat(Stream.range(0, 999), Stream.fail(new Refused())))
      const items: Array<number> = []
      const reading = Stream.runForEach(b.stream("run", "", { wait: false }), (item) =>
        Effect.sync(() => items.push(item))
      )
      assert.deepStrictEqual(yield* run(Effect.flip(reading)), new Refused())
      assert.deepStrictEqual(
        items,
        Array.from({ length: 1_000 }, (_, index) => index)
      )
      assert.include((yield* run(Effect.flip(b.call("run", "")))).message, "it is a stream")
    })
  )

  it.effect("keeps to its reader's pace, and is interrupted with it", () =>
    Effect.gen(function* () {
      const { a, b, run } = yield* setUp
      let produced = 0
      const ended = yield* Deferred.make<void>()
      yield* a.hold("run", () =>
        Stream.ensuring(Stream.fromEffectRepeat(Effect.sync(() => produced++)), Deferred.succeed(ended, undefined))
      )
      const reader = yield* fork(Stream.runForEach(b.stream("run", ""), () => Effect.never))
      yield* TestClock.adjust("1 minute")
      assert.isAbove(produced, 0)
      assert.isBelow(produced, 1_000)
      yield* Fiber.interrupt(reader)
      yield* run(Deferred.await(ended))
    })
  )

  it.effect("fails if an item is late, or if nobody holds the key", () =>
    Effect.gen(function* () {
      const { a, b, run } = yield* setUp
      yield* a.hold("run", () => quiet)
      const failureOf = (key: string) =>
        run(Effect.flip(Stream.runDrain(b.stream(key, "", { timeout: 500, wait: false }))))
      assert.nestedInclude(yield* failureOf("run"), { "reason.code": "timeout" })
      assert.nestedInclude(yield* failureOf("unknown"), { "reason._tag": "NotHeld" })
    })
  )
})

describe("a node that stops", () => {
  it.effect("ends the streams of ordinary holds, and serves a kept hold until a command closes it", () =>
    Effect.gen(function* () {
      const { a, b, nodes, run } = yield* setUp
      yield* a.hold("lamp", () => quiet)
      const held: Registry.Hold = yield* a.hold(
        "run",
        (input) => (input === "stop" ? Effect.as(held.close, "stopped") : Stream.make(1, 2)),
        { keepOnShutdown: true }
      )
      const lamp = yield* fork(Effect.flip(Stream.runDrain(b.stream("lamp", ""))))
      yield* TestClock.adjust("1 second")
      const leaving = yield* fork(nodes.a.cluster.leave)
      assert.nestedInclude(yield* run(Fiber.join(lamp)), { "reason.code": "stopped" })
      yield* TestClock.adjust("1 second")
      assert.deepStrictEqual(yield* run(Stream.runCollect(b.stream("run", "", { wait: false }))), [1, 2])
      assert.strictEqual(yield* run(b.call("run", "stop", { wait: false })), "stopped")
      assert.strictEqual(yield* run(held.ended), "released")
      yield* run(Fiber.join(leaving))
    })
  )
})
