import { assert, describe, it } from "@effect/vitest"
import { limits } from "@gc/core/protocol"
import { Reason } from "@gc/core/unstable/Errors"
import type { Connection, Transport } from "@gc/core/Transport"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as TestClock from "effect/testing/TestClock"
import { collect, nameOf, open } from "../support/channels.ts"
import { peerAt } from "../support/configured.ts"
import { allSee, eventsAbout, makeWorld, until } from "../support/world.ts"

const wrapped = (
  transport: Transport["Service"],
  wrap: (connection: Connection) => Connection
): Transport["Service"] => ({
  ...transport,
  dial: (...args) => Effect.map(transport.dial(...args), wrap),
  listen: (...args) =>
    Effect.map(transport.listen(...args), (listener) => ({ ...listener, accept: Effect.map(listener.accept, wrap) }))
})

/** The bytes that an MTU of 1,280 leaves after the heads of IPv6, TCP, TLS and WebSocket. */
const room = 1_178

/** Stalls a connection at the first batch of frames that exceeds a packet. */
const behindTunnel = (connection: Connection): Connection => {
  let received = 0
  const receive = Effect.flatMap(connection.receive, (frames) => {
    const bytes = frames.reduce((sum, frame) => sum + 4 + frame.length, 0)
    if (bytes > room) return Effect.never
    received += bytes
    return Effect.succeed(frames)
  })
  return { ...connection, receive, bytesReceived: () => received }
}

describe("a node behind a tunnel that drops large packets", () => {
  const names = Array.from({ length: 20 }, (_, index) => `a-long-name-of-a-machine-${index}`)

  it.effect("learns of 20 nodes from one of them, and suspects none", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const others = yield* world.startAll(names)
      yield* until("a full mesh", allSee(others, names))
      const transport = wrapped(world.network.transport("far", { port: 4370 }), behindTunnel)
      const far = yield* world.start("far", { peers: names.slice(0, 1), transport })
      yield* until("a full mesh", allSee([far], [...names, "far"]), 3_000)
      yield* TestClock.adjust("8 seconds")
      assert.deepStrictEqual(new Set(far.events.map(({ _tag }) => _tag)), new Set(["Up"]))
    })
  )

  it.effect("warns once about the MTU if large messages break its links", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const transport = wrapped(world.network.transport("far", { port: 4370 }), behindTunnel)
      const far = yield* world.start("far", { peers: ["a"], transport })
      const a = yield* world.start("a")
      const chat = yield* open(a)
      for (let seconds = 0; seconds < 120; seconds += 3) {
        yield* Effect.ignore(chat.broadcast({ text: "x".repeat(2_000) }))
        yield* TestClock.adjust("3 seconds")
        if (seconds === 27) assert.include(far.warnings, Reason.sentence("large_packets_lost"))
      }
      assert.strictEqual(far.warnings.filter((text) => text.includes("MTU")).length, 1)
      // Leaving waits for the silent links.
      for (const { stop } of [a, far]) yield* Effect.forkChild(stop)
      yield* TestClock.adjust("10 seconds")
    })
  )
})

describe("the probe for lost large packets", () => {
  /** Delays each batch of frames: by `small` milliseconds if it fits into a packet, and otherwise by `large`. */
  const delayed =
    (small: number, large: number) =>
    (connection: Connection): Connection => ({
      ...connection,
      receive: Effect.tap(connection.receive, (frames) =>
        Effect.sleep(frames.some(({ length }) => length > room) ? large : small)
      )
    })

  /** The problems that a diagnosis finds, over a path with these delays. Connecting takes two round trips. */
  const problemsWith = Effect.fnUntraced(function* (small: number, large: number) {
    const world = yield* makeWorld()
    yield* world.start("a")
    const slow = wrapped(world.network.transport("far", { port: 4370 }), delayed(small, large))
    const transport: Transport["Service"] = { ...slow, dial: (...args) => Effect.delay(slow.dial(...args), 2 * small) }
    const far = yield* world.start("far", { transport })
    const diagnosis = yield* Effect.forkChild(far.cluster.diagnose(peerAt("a")))
    yield* TestClock.adjust("30 seconds")
    return (yield* Fiber.join(diagnosis)).steps.filter(({ ok }) => !ok).map(({ detail }) => detail)
  })

  it.effect("does not blame the MTU for a congested network, which delays small packets too", () =>
    Effect.map(problemsWith(500, 4_000), (problems) => assert.deepStrictEqual(problems, []))
  )

  it.effect("detects a tunnel that drops large packets, with a round trip of 300 ms", () =>
    Effect.map(problemsWith(300, Infinity), (problems) => assert.match(problems.join(), /drops large ones/))
  )
})

describe("links that are cut again and again", () => {
  it.effect("cause one warning at each end that says so, and none about large packets", () =>
    Effect.gen(function* () {
      const world = yield* makeWorld()
      const nodes = yield* world.startAll(["a", "b"])
      for (let round = 0; round < 10; round++) {
        yield* TestClock.adjust("4 seconds")
        yield* world.network.cut("a", "b")
      }
      assert.deepStrictEqual(
        nodes.flatMap(({ warnings }) => warnings.map((text) => text.includes("keeps breaking"))),
        [true, true]
      )
    })
  )
})

describe("a link that has carried as much as one key may", () => {
  /** Lowers the limits to some hundred kilobytes until the test ends. */
  const lowLimits = Effect.suspend(() => {
    const { maxLinkBytes, renewAfterBytes } = limits
    const set = (values: object) => Effect.sync(() => void Object.assign(limits, values))
    return Effect.acquireRelease(set({ renewAfterBytes: 400_000, maxLinkBytes: 1_000_000 }), () =>
      set({ maxLinkBytes, renewAfterBytes })
    )
  })

  /** Sends 3 MB in 30 s over a link that `dialer` has dialed. */
  const stream = Effect.fnUntraced(function* (dialer: string, sender: string, canDialAgain = true) {
    yield* lowLimits
    const world = yield* makeWorld()
    const listener = yield* world.start(dialer === "a" ? "z" : "a")
    const transport = world.network.transport(dialer, { port: 4370 })
    let isBlocked = false
    const node = yield* world.start(dialer, {
      peers: [listener.name],
      transport: { ...transport, dial: (...args) => (isBlocked ? Effect.never : transport.dial(...args)) }
    })
    yield* until("a link", allSee([node, listener], ["a", "z"]))
    isBlocked = !canDialAgain
    const [from, to] = sender === dialer ? [node, listener] : [listener, node]
    const [chat, received] = [yield* open(from), yield* collect(yield* open(to))]
    for (let number = 0; number < 300; number++) {
      yield* Effect.forkChild(Effect.ignore(chat.send(nameOf(to), { text: String(number).padEnd(10_000) })))
      yield* TestClock.adjust("100 millis")
    }
    assert.deepStrictEqual([eventsAbout(from, to.name), eventsAbout(to, from.name)], [["Up"], ["Up"]])
    const [link] = yield* from.cluster.links
    const age = (yield* Clock.currentTimeMillis) - (link?.since ?? 0)
    return { age, links: world.connections(), numbers: received.map(({ message }) => Number(message.text)) }
  })

  for (const [dialer, sender] of [
    ["a", "a"],
    ["a", "z"],
    ["z", "a"],
    ["z", "z"]
  ] as const) {
    it.effect(`is replaced without a lost message, if ${dialer} has dialed and ${sender} sends`, () =>
      Effect.gen(function* () {
        const { links, numbers } = yield* stream(dialer, sender)
        assert.isAtLeast(links, 6)
        assert.deepStrictEqual(numbers, [...Array.from({ length: 300 }).keys()])
      })
    )
  }

  it.effect("is ended by the responder if the initiator does not replace it", () =>
    Effect.gen(function* () {
      const { age, numbers } = yield* stream("a", "z", false)
      assert.isBelow(age, 12_000)
      assert.isAtLeast(numbers.length, 290)
    })
  )
})
