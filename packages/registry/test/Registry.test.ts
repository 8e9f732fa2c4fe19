import { assert, describe, it } from "@effect/vitest"
import { Cluster } from "@gc/core/Cluster"
import * as Registry from "@gc/registry"
import { TestNodes } from "@gc/testkit"
import { Cause, Context, Effect, Exit, Fiber, Option, Schema, Scope } from "effect"
import { TestClock } from "effect/testing"
import { openOn, withClock } from "./support/registries.ts"

class Jammed extends Schema.TaggedError<Jammed>()("Jammed", { at: Schema.Int }) {}

class Devices extends Registry.Service<Devices>()("Devices", {
  name: "devices",
  input: Schema.String,
  output: Schema.String,
  error: Jammed
}) {}

const setUp = Effect.gen(function* () {
  const net = yield* TestNodes.make(["a", "b"])
  const a = Context.get(yield* net.nodes.a.build(Devices.layer), Devices)
  const b = Context.get(yield* net.nodes.b.build(Devices.layer), Devices)
  return { ...net, a, b }
})

const fork = Effect.forkChild({ startImmediately: true })

describe("a registry", () => {
  it.effect("passes on answers and declared errors", () =>
    Effect.gen(function* () {
      const { a, b, run } = yield* setUp
      yield* a.hold("door", (text, { from }) =>
        text === "open" ? Effect.fail(new Jammed({ at: 3 })) : Effect.succeed(from)
      )
      assert.strictEqual(yield* run(b.call("door", "who")), "node@b")
      assert.deepStrictEqual(yield* run(Effect.flip(b.call("door", "open"))), new Jammed({ at: 3 }))
      assert.strictEqual(Option.getOrUndefined(yield* b.holderOf("door")), "node@a")
    })
  )

  it.effect("gives a handler a span of its own if its hold began in one, even without a tracer", () =>
    Effect.gen(function* () {
      const { a, b, run } = yield* setUp
      const spanName = Effect.orDie(Effect.map(Effect.currentSpan, ({ name }) => name))
      yield* a.hold("door", () => spanName).pipe(Effect.withSpan("connect"))
      assert.strictEqual(yield* run(b.call("door", "who")), "registry.devices")
      assert.strictEqual(yield* run(Effect.withSpan(b.call("door", "who"), "request")), "registry.devices")
    })
  )

  it.effect("says that nobody held a key, or that a key is invalid", () =>
    Effect.gen(function* () {
      const { b, run } = yield* setUp
      const missing = yield* run(Effect.flip(b.call("door", "open", { timeout: "1 second" })))
      assert.nestedInclude(missing, { "reason._tag": "NotHeld", mayHaveRun: false })
      assert.include((yield* Effect.flip(b.call(7 as never, "open"))).message, "the key is of type number")
    })
  )

  it.effect("bounds the calls to a slow key, which holds up no other", () =>
    Effect.gen(function* () {
      const { a, b, run } = yield* setUp
      yield* a.hold("slow", () => Effect.never)
      yield* a.hold("quick", Effect.succeed)
      for (let count = 0; count < 1_024; count++) yield* fork(b.call("slow", "on"))
      assert.nestedInclude(yield* Effect.flip(b.call("slow", "on")), { "reason.code": "busy", mayHaveRun: false })
      assert.strictEqual(yield* run(b.call("quick", "on")), "on")
    })
  )

  it.effect("lets a hold win over one that it has seen, after the clocks have drifted apart", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      let drift = 0
      const drifting = withClock(nodes.a.cluster, () => drift)
      const { value: a } = yield* openOn(nodes.a, Effect.provideService(Registry.make("d"), Cluster, drifting))
      const { value: b } = yield* openOn(nodes.b, Registry.make("d"))
      yield* TestClock.adjust("1 second")
      drift = 3_600_000
      const older = yield* a.hold("door", () => Effect.succeed("a"))
      yield* TestClock.adjust("1 second")
      yield* b.hold("door", () => Effect.succeed("b"))
      yield* TestClock.adjust("1 second")
      assert.strictEqual(yield* run(a.call("door", null)), "b")
      assert.strictEqual(yield* older.ended, "replaced")
    })
  )

  it.effect("finishes a running call if the hold's scope closes on a stopping node, and moves the next one", () =>
    Effect.gen(function* () {
      const { a, b, nodes, run } = yield* setUp
      const scope = Scope.makeUnsafe()
      yield* Scope.provide(
        a.hold("door", () => Effect.as(Effect.sleep("2 seconds"), "a")),
        scope
      )
      const first = yield* fork(b.call("door", "1"))
      yield* TestClock.adjust("1 second")
      nodes.a.cluster.unstableInternals().shutdown.begin()
      yield* fork(Scope.close(scope, Exit.void))
      const second = yield* fork(b.call("door", "2"))
      assert.strictEqual(yield* run(Fiber.join(first)), "a")
      yield* b.hold("door", () => Effect.succeed("b"))
      assert.strictEqual(yield* run(Fiber.join(second)), "b")
    })
  )

  it.effect("starts handlers in order, however long their schema takes", () =>
    Effect.gen(function* () {
      const { nodes, run } = yield* TestNodes.make(["a", "b"])
      const input = Schema.Int.pipe(
        Schema.middlewareDecoding((decoded) => Effect.tap(decoded, (n) => Effect.sleep(Option.getOrElse(n, () => 0))))
      )
      const { value: a } = yield* openOn(nodes.a, Registry.make("d", { input }))
      const { value: b } = yield* openOn(nodes.b, Registry.make("d"))
      const got: Array<number> = []
      yield* a.hold("door", (millis) => Effect.sync(() => got.push(millis)))
      yield* run(Effect.forEach([500, 1], (millis) => b.call("door", millis), { concurrency: 2 }))
      assert.deepStrictEqual(got, [500, 1])
      const invalid = yield* run(Effect.flip(Effect.sandbox(b.call("door", "text"))))
      assert.propertyVal(Cause.squash(invalid), "code", "InputInvalid")
    })
  )
})
