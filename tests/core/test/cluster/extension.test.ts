import { assert, describe, it } from "@effect/vitest"
import * as Extension from "@gc/core/Extension"
import { seeds } from "@gc/harness/size"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Random from "effect/Random"
import * as Scope from "effect/Scope"
import * as TestClock from "effect/testing/TestClock"
import { nodes, on, pair } from "../support/channels.ts"
import { allSee, seenBy, type TestNode, until } from "../support/world.ts"

const soon = TestClock.adjust("100 millis")

const open = (node: TestNode, name = "acme.test") => on(node, Extension.make(name))

const messageOf = <A, E extends Error, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.map(Effect.flip(effect), ({ message }) => message)

const text = (frame: Uint8Array) => Buffer.from(frame).toString()

/** Opens an extension in a scope of its own, and records what it hears about the other members. */
const recording = Effect.fnUntraced(function* (node: TestNode) {
  const scope = yield* Scope.fork(yield* Effect.scope)
  const extension = yield* Scope.provide(open(node), scope)
  const heard: Array<string> = []
  extension.listen({
    onMember: ({ _tag, member }, announced) => member.self || heard.push(`${_tag} ${announced ?? "-"}`),
    onFrame: (_, frame) => heard.push(text(frame)),
    onLinkBreak: () => heard.push("break"),
    onEnd: () => heard.push("end")
  })
  return { extension, heard, close: Scope.close(scope, Exit.void) }
})

const advancing = <A, E>(effect: Effect.Effect<A, E>) =>
  Effect.gen(function* () {
    const fiber = yield* Effect.forkChild(effect)
    yield* until(
      "the end of the effect",
      Effect.sync(() => fiber.pollUnsafe() !== undefined)
    )
    return yield* Fiber.join(fiber)
  })

describe("opening an extension", () => {
  it.effect("fails for a name without an owner, and for one that is open until that closes", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      for (const name of ["cache", "", "a.", ".a", "a.b/c", `a.${"n".repeat(54)}`, 5 as never])
        assert.include(yield* messageOf(open(a, name)), 'a name such as "acme.limits"')
      const first = yield* recording(a)
      assert.include(yield* messageOf(open(a)), "gc/acme.test: this extension is already open on this node")
      yield* first.close
      yield* open(a)
    })
  )

  it.effect("keeps the previous value if the metadata has no room for a new one", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [sender, receiver] = [yield* recording(a), yield* recording(b)]
      yield* sender.extension.announce("1")
      assert.include(yield* messageOf(sender.extension.announce("x".repeat(5_000))), "metadata")
      yield* soon
      yield* sender.close
      yield* soon
      assert.deepStrictEqual(receiver.heard, ["Up -", "Updated 1", "Updated -"])
    })
  )
})

describe("an extension", () => {
  it.effect(
    "gets a member's value before its frames, and those before it leaves, even if a callback has sent them",
    () =>
      Effect.gen(function* () {
        const { a, b } = yield* pair()
        const { heard } = yield* recording(b)
        const extension = yield* open(a)
        extension.listen({
          onMember: ({ _tag, member }) => {
            if (_tag !== "Updated" || member.self) return
            extension.fork(Effect.orDie(extension.announce("1")))
            extension.trySend("b@b", Buffer.from("first"))
          }
        })
        yield* b.cluster.updateMetadata({ go: "yes" })
        yield* soon
        extension.onShutdown({ goodbye: Effect.orDie(extension.send("b@b", Buffer.from("last"))) })
        yield* advancing(a.cluster.leave)
        yield* soon
        const changes = heard.filter((each, index) => each !== "break" && (each !== "Updated 1" || index === 1))
        assert.deepStrictEqual(changes, ["Up -", "Updated 1", "first", "last", "Left -"])
      })
  )

  it.effect("gets the frames of a member before its next value, and its goodbye before the withdrawal", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [{ close, extension }, { heard }] = [yield* recording(a), yield* recording(b)]
      for (const value of ["1", "2"]) {
        yield* extension.announce(value)
        extension.trySend("b@b", Buffer.from(`format ${value}`))
      }
      extension.onShutdown({ goodbye: Effect.orDie(extension.send("b@b", Buffer.from("goodbye"))) })
      yield* advancing(close)
      yield* soon
      assert.deepStrictEqual(heard, ["Up -", "Updated 1", "format 1", "Updated 2", "format 2", "goodbye", "Updated -"])
    })
  )

  it.effect("is told of a misspelled callback or level, and of a step that isn't an effect", () =>
    Effect.gen(function* () {
      const extension = yield* open((yield* pair()).a)
      assert.throws(() => extension.listen({ onMessage: () => {} } as never), /onMessage/)
      assert.throws(() => extension.log("warn" as never, "key", "text"), /a level such as "Warn"/)
      assert.throws(() => extension.onShutdown({ goodbye: async () => {} } as never), /goodbye .* must be an effect/)
    })
  )

  it.effect("may reuse the bytes of a frame on both sides, and is told why a frame can't be sent", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair({ maxMessageSize: 2_000 })
      const [sender, receiver] = [yield* open(a), yield* open(b)]
      const kept: Array<Uint8Array> = []
      receiver.listen({ onFrame: (_, frame) => kept.push(frame) })
      const buffer = new Uint8Array(1)
      for (let byte = 0; byte < 200; byte++) {
        assert.isTrue(sender.trySend("b@b", buffer.fill(byte)))
        if (byte % 50 === 0) yield* soon
      }
      yield* soon
      assert.deepStrictEqual(
        kept.map(([byte]) => byte),
        [...Array(200).keys()]
      )
      for (const [node, frame, reason] of [
        ["b@b", new Uint8Array(2_001), "maxMessageSize is 2000"],
        ["b@b", "text" as never, "expected a Uint8Array"],
        ["c@c", buffer, "there is no link to that node"]
      ] as const) {
        if (typeof frame === "string") assert.throws(() => sender.trySend(node, frame), reason)
        else assert.isFalse(sender.trySend(node, frame))
        assert.include(yield* messageOf(sender.send(node, frame)), reason)
      }
      assert.deepStrictEqual(yield* seenBy(a), ["a", "b"])
    })
  )

  it.effect("that throws from every callback has each error logged, and leaves its node healthy", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* pair()
      const [sender, scope] = [yield* open(a), yield* Scope.make()]
      const faulty = yield* Scope.provide(open(b), scope)
      const fail = (): never => {
        throw new Error("broken")
      }
      let frames = 0
      faulty.listen({
        onMember: fail,
        onFrame: () => ++frames && fail(),
        onLinkBreak: (async () => fail()) as () => void,
        onEnd: fail
      })
      faulty.onShutdown({ finish: Effect.sync(fail), goodbye: Effect.sync(fail) })
      faulty.report(() => ({ count: NaN }))
      faulty.fork(Effect.sync(fail))
      for (let count = 0; count < 3; count++) yield* sender.send("b@b", Uint8Array.of(1))
      yield* soon
      yield* network.cut("a", "b")
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual(b.cluster.unstableInternals().tools.readRows()["extensions"], [
        { name: "acme.test", counts: {} }
      ])
      yield* Scope.close(scope, Exit.void)
      const parts = b.warnings.map((each) => each.replace(/ of the extension acme.test has failed: \w*Error: .*/, ""))
      const all = ["a fiber", "finish", "goodbye", "onEnd", "onFrame", "onLinkBreak", "onMember", "report"]
      assert.deepStrictEqual([parts.toSorted(), frames], [all, 3])
      assert.isTrue(yield* allSee([a, b], ["a", "b"]))
    })
  )

  it.effect("can't flood a receiver that doesn't read, which gets everything once it does", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [sender, receiver] = [yield* open(a), yield* open(b)]
      const frame = new Uint8Array(10_000)
      let accepted = 0
      for (let round = 0; round < 50; round++) {
        while (sender.trySend("b@b", frame)) accepted++
        yield* soon
      }
      assert.isBelow(accepted * frame.length, 2 * 2 ** 20)
      let received = 0
      receiver.listen({ onFrame: () => received++ })
      yield* soon
      assert.deepStrictEqual([received, a.warnings, b.warnings], [accepted, [], []])
    })
  )

  it.effect.each(["its scope closes", "its node leaves"])("runs each step of its shutdown once when %s", (how) =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [{ close, extension, heard: own }, { heard }] = [yield* recording(a), yield* recording(b)]
      const say = (word: string) => Effect.orDie(extension.send("b@b", Buffer.from(word)))
      extension.onShutdown({ finish: Effect.delay(say("finished"), "1 second"), goodbye: say("goodbye") })
      const background = extension.fork(Effect.never)
      const [first, second] = how === "its scope closes" ? [close, a.cluster.leave] : [a.cluster.leave, close]
      yield* advancing(first)
      assert.deepStrictEqual([extension.isOpen(), own.at(-1), background.pollUnsafe()?._tag], [false, "end", "Failure"])
      yield* advancing(second)
      yield* soon
      assert.deepStrictEqual(
        heard.filter((each) => /finished|goodbye/.test(each)),
        ["finished", "goodbye"]
      )
      assert.deepStrictEqual([a.warnings, b.warnings], [[], []])
    })
  )

  it.effect("whose steps hang only delays the shutdown by their limits, with a warning", () =>
    Effect.gen(function* () {
      const { a } = yield* pair({ drainTimeout: "2 seconds" })
      const extension = yield* open(a)
      extension.onShutdown({ finish: Effect.never, goodbye: Effect.never })
      const startedAt = extension.now()
      yield* advancing(a.cluster.leave)
      assert.closeTo(extension.now() - startedAt, 3_000, 200)
      assert.deepStrictEqual(
        a.warnings.map((each) => /the extension acme.test to (finish|say goodbye)/.exec(each)?.[1]),
        ["finish", "say goodbye"]
      )
    })
  )

  it.effect("stops waiting for a link once the member is down, and never sends to its next run", () =>
    Effect.gen(function* () {
      const { a, b, network, world } = yield* pair()
      const extension = yield* open(a)
      yield* network.pause("b")
      yield* network.cut("a", "b")
      yield* soon
      const sending = yield* Effect.forkChild(messageOf(extension.send("b@b", Buffer.from("stale"))))
      yield* soon
      assert.isUndefined(sending.pollUnsafe())
      yield* network.kill("b")
      yield* advancing(b.stop)
      yield* network.restart("b")
      const { heard } = yield* recording(yield* world.start("b", { peers: ["a"] }))
      assert.include(yield* advancing(Fiber.join(sending)), "there is no link to that node")
      yield* TestClock.adjust("5 seconds")
      assert.deepStrictEqual(heard, ["Up -"])
    })
  )
})

it.effect.each(seeds("1-8", "1-200"))("frames arrive in order, and are only lost with a broken link, seed %i", (seed) =>
  Effect.gen(function* () {
    const { network, started } = yield* nodes(["a", "b", "c"])
    const [a, b] = started as [TestNode, TestNode]
    const [sender, receiver] = [yield* open(a), yield* open(b)]
    const received: Array<number> = []
    let [sent, breaks] = [0, 0]
    sender.listen({ onLinkBreak: () => breaks++ })
    receiver.listen({ onFrame: (_, frame) => received.push(Buffer.from(frame).readUInt32BE()) })
    for (let step = 0; step < 150; step++) {
      const choice = yield* Random.next
      // Without any cut, nothing may be lost.
      if (choice < 0.05 && seed % 4 !== 0) yield* network.cut("a", "b")
      else if (choice < 0.4) yield* TestClock.adjust(yield* Random.nextIntBetween(1, 60))
      else {
        const frame = Buffer.alloc(yield* Random.nextIntBetween(4, 100_000))
        frame.writeUInt32BE(sent++)
        if (choice < 0.7 || !sender.trySend("b@b", frame)) sender.fork(Effect.ignore(sender.send("b@b", frame)))
      }
    }
    yield* TestClock.adjust("10 seconds")
    yield* sender.send("b@b", Buffer.of(0, 1, 0, 0))
    yield* soon
    assert.strictEqual(received.pop(), 65_536)
    assert.deepStrictEqual(
      received,
      [...new Set(received)].toSorted((one, other) => one - other)
    )
    if (breaks === 0) assert.lengthOf(received, sent)
  }).pipe(Random.withSeed(seed))
)
