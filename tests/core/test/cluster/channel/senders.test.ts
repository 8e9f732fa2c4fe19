import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import { bytesOf, nameOf, nodes, open, openBytes, pair, settle } from "../../support/channels.ts"
import type { TestNode } from "../../support/world.ts"

const received = (channel: { readonly receive: Effect.Effect<ReadonlyArray<{ readonly message: Uint8Array }>> }) =>
  Effect.map(channel.receive, (messages) => messages.map(({ message }) => message.length))

describe("openSender", () => {
  it.effect("sends to the readers of a channel, also with several senders", () =>
    Effect.gen(function* () {
      const { started } = yield* nodes(["a", "b", "c"])
      const [a, b, c] = started as [TestNode, TestNode, TestNode]
      const [atB, atC] = [yield* openBytes(b, "reports"), yield* openBytes(c, "reports")]
      const [first, second] = [yield* a.cluster.openSender("reports"), yield* a.cluster.openSender("reports")]
      yield* first.send(nameOf(b), bytesOf(1))
      yield* second.sendAll(nameOf(b), [bytesOf(2), bytesOf(3)])
      assert.sameMembers([...(yield* first.broadcast(bytesOf(4)))], [nameOf(b), nameOf(c)])
      yield* settle
      assert.deepStrictEqual(yield* received(atB), [1, 2, 3, 4])
      assert.deepStrictEqual(yield* received(atC), [4])
    })
  )

  it.effect("sends to a reader on this node", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const sender = yield* a.cluster.openSender("reports")
      yield* sender.send(nameOf(a), bytesOf(1))
      const reader = yield* openBytes(a, "reports")
      assert.deepStrictEqual(yield* received(reader), [1], "what came before the channel was open")
      const waiting = yield* Effect.forkChild(received(reader), { startImmediately: true })
      yield* sender.send(nameOf(a), bytesOf(2))
      yield* settle
      assert.deepStrictEqual(yield* waiting.pollUnsafe() ?? Effect.succeed([]), [2], "the reader is woken")
    })
  )

  it.effect("waits while this node does not read its own messages", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const sender = yield* a.cluster.openSender("reports")
      const reader = yield* openBytes(a, "reports")
      let sent = 0
      const one = Effect.andThen(
        sender.send(nameOf(a), bytesOf(100_000)),
        Effect.sync(() => void sent++)
      )
      yield* Effect.forkScoped(Effect.forever(one))
      yield* settle
      const held = sent
      assert.isAtMost(held, 4)
      assert.lengthOf(yield* reader.receive, held)
      yield* settle
      assert.isAbove(sent, held)
    })
  )

  it.effect("fails for an invalid channel name", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const { reason } = yield* Effect.flip(a.cluster.openSender(""))
      assert.strictEqual(reason._tag, "ChannelUnavailable")
    })
  )
})

describe("send", () => {
  it.effect("accepts the name of a member as a string, in every kind of channel", () =>
    Effect.gen(function* () {
      const { a, b } = yield* pair()
      const [typed, channel, sender] = [yield* open(a), yield* openBytes(a), yield* a.cluster.openSender("bytes")]
      const [chat, bytes] = [yield* openBytes(b, "chat"), yield* openBytes(b)]
      yield* typed.send("b@B", { text: "hello" })
      yield* channel.send("b@B", bytesOf(1))
      yield* sender.sendAll("b@b", [bytesOf(2), bytesOf(3)])
      yield* settle
      assert.lengthOf(yield* chat.receive, 1)
      assert.deepStrictEqual(yield* received(bytes), [1, 2, 3])
    })
  )

  it.effect("explains an invalid node name", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const [typed, channel, sender] = [yield* open(a), yield* openBytes(a), yield* a.cluster.openSender("bytes")]
      const ways = {
        chat: (node: string) => typed.send(node, { text: "hello" }),
        bytes: (node: string) => channel.send(node, bytesOf(1)),
        "bytes ": (node: string) => sender.sendAll(node, [bytesOf(1)])
      }
      for (const [name, send] of Object.entries(ways)) {
        for (const text of ["b", "", "b@", "10.0.0.7", "b@b@b", undefined as unknown as string]) {
          const error = yield* Effect.flip(send(text))
          assert.strictEqual(error.reason._tag, "NotConnected")
          const to = text === "" ? "" : ` to ${text}`
          assert.include(error.message, `channel ${name.trim()}${to}: the node name is invalid (`)
          assert.include(error.message, "); pass the name of a member, such as a@a")
        }
        const missing = yield* Effect.flip(send("z@z"))
        assert.notInclude(missing.message, "the node name is invalid", "a name that no member has is still valid")
      }
    })
  )
})

describe("linkBreaks", () => {
  it.effect("emits the member whose link broke, even without an event", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* pair()
      yield* TestClock.adjust("5 seconds")
      const breaks = yield* watch(a)
      yield* network.cut("a", "b")
      yield* TestClock.adjust("2 seconds")
      assert.deepStrictEqual([...new Set(breaks)], [nameOf(b)])
      assert.isTrue(a.events.every((event) => event._tag === "Up"))
    })
  )

  it.effect("emits a break after the last send on the link, so that a message repeated at once is not lost", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* pair()
      yield* TestClock.adjust("5 seconds")
      const [from, to] = [yield* a.cluster.openSender("reports"), yield* openBytes(b, "reports")]
      let sent = 0
      const repeat = Effect.matchEffect(from.send(nameOf(b), bytesOf(1)), {
        onSuccess: () => Effect.sync(() => void sent++),
        onFailure: ({ reason }) => Effect.sync(() => assert.strictEqual(reason._tag, "NotConnected"))
      })
      const breaks = yield* watch(a, repeat)
      yield* network.cut("a", "b")
      yield* TestClock.adjust("2 seconds")
      assert.isNotEmpty(breaks)
      yield* from.send(nameOf(b), bytesOf(2))
      yield* settle
      assert.deepStrictEqual(yield* received(to), [...Array.from({ length: sent }, () => 1), 2])
    })
  )

  it.effect("merges pending breaks for a slow subscriber, and sends a fast one each of them", () =>
    Effect.gen(function* () {
      const { a, b, network } = yield* pair()
      yield* TestClock.adjust("5 seconds")
      const gate = yield* Latch.make()
      const [slow, quick] = [yield* watch(a, gate.await), yield* watch(a)]
      for (let cut = 0; cut < 4; cut++) {
        yield* network.cut("a", "b")
        yield* TestClock.adjust("2 seconds")
      }
      assert.isAtLeast(quick.length, 4)
      yield* gate.open
      yield* settle
      assert.deepStrictEqual(slow, [nameOf(b), nameOf(b)], "the one it was busy with, and the others")
    })
  )

  it.effect("ends when this node leaves", () =>
    Effect.gen(function* () {
      const { a } = yield* pair()
      const reading = yield* Effect.forkChild(Stream.runDrain(a.cluster.linkBreaks))
      yield* settle
      yield* a.cluster.leave
      yield* settle
      assert.isDefined(reading.pollUnsafe())
      yield* Stream.runDrain(a.cluster.linkBreaks)
    })
  )
})

/** Collects the names of `linkBreaks`, and runs `pause` after each. */
const watch = Effect.fnUntraced(function* (node: TestNode, pause: Effect.Effect<void> = Effect.void) {
  const names: Array<string> = []
  yield* Stream.runForEach(node.cluster.linkBreaks, (name) => {
    names.push(name)
    return pause
  }).pipe(Effect.forkScoped({ startImmediately: true }))
  return names
})
