import { assert, describe, it } from "@effect/vitest"
import type { TransportError } from "@gc/core/Transport"
import * as Clock from "effect/Clock"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import * as TestClock from "effect/testing/TestClock"
import { big, connect, frame, pair, plain, reason } from "./support/pairs.ts"

describe("SimulatedNetwork with faults", () => {
  it.effect("sends a lost packet again, with growing delays", () =>
    Effect.gen(function* () {
      const { near, far, network } = yield* pair()
      yield* network.loss(1, { from: "a", to: "b" })
      yield* near.send([frame(1)])
      yield* TestClock.adjust("5 seconds")
      yield* network.loss(0)
      assert.strictEqual(far.bytesReceived(), 0)
      yield* TestClock.adjust("1399 millis")
      assert.strictEqual(far.bytesReceived(), 0, "retries after 0.2, 0.6, 1.4, 3 and 6.4 s")
      yield* network.loss(0, { from: "a", to: "b" })
      yield* TestClock.adjust("1 millis")
      assert.strictEqual(far.bytesReceived(), 0)
      yield* TestClock.adjust("10 seconds")
      assert.strictEqual(far.bytesReceived(), 5)
    })
  )

  it.effect("resets a connection after fifteen retries", () =>
    Effect.gen(function* () {
      const { near, network } = yield* pair()
      yield* network.partition([["a"], ["b"]])
      yield* near.send([frame(1)])
      const receiving = yield* Effect.forkChild(reason(near.receive))
      yield* TestClock.adjust("13 minutes")
      assert.isUndefined(receiving.pollUnsafe())
      yield* TestClock.adjust("4 minutes")
      assert.strictEqual(yield* Fiber.join(receiving), "Reset")
    })
  )

  it.effect("delivers a frame that was on its way when a partition began", () =>
    Effect.gen(function* () {
      const { far, near, network } = yield* pair()
      yield* network.latency({ latency: "1 second", jitter: 0 })
      yield* near.send([frame(1)])
      yield* TestClock.adjust("500 millis")
      yield* network.partition([["a"]])
      assert.strictEqual(far.bytesReceived(), 0)
      yield* TestClock.adjust("1 second")
      assert.isAbove(far.bytesReceived(), 0)
    })
  )

  it.effect("loses no frame in a partition that heals", () =>
    Effect.gen(function* () {
      const { a, address, far, near, network } = yield* pair()
      const c = network.transport("c")
      const { far: other } = yield* connect(a, c)
      yield* network.partition([["a", "c"]])
      yield* near.send([frame(1)])
      yield* far.send([frame(2)])
      const across = yield* Effect.forkChild(a.dial(address, plain))
      yield* connect(c, a)
      yield* TestClock.adjust("1 minute")
      assert.strictEqual(far.bytesReceived() + near.bytesReceived(), 0)
      assert.isUndefined(across.pollUnsafe(), "a dial gets no reply")
      yield* network.heal
      yield* TestClock.adjust("2 minutes")
      assert.deepStrictEqual(yield* far.receive, [frame(1)])
      assert.deepStrictEqual(yield* near.receive, [frame(2)])
      yield* Fiber.join(across)
      assert.strictEqual(other.bytesReceived(), 0)
    })
  )

  it.effect("fails a dial without a reply after 127 seconds", () =>
    Effect.gen(function* () {
      const { a, address, network } = yield* pair()
      yield* network.blackhole(["a", "b"])
      const dialing = yield* Effect.forkChild(reason(a.dial(address, plain)))
      yield* TestClock.adjust("126 seconds")
      assert.isUndefined(dialing.pollUnsafe())
      yield* TestClock.adjust("1 seconds")
      assert.strictEqual(yield* Fiber.join(dialing), "ConnectTimeout")
    })
  )

  it.effect("blackholes one direction, while the other works until its unacknowledged bytes fill the window", () =>
    Effect.gen(function* () {
      const { far, near, network } = yield* pair({ window: 1000 })
      yield* network.blackhole({ from: "a", to: "b" })
      yield* near.send([frame(1)])
      yield* far.send([big(600)])
      yield* far.send([big(600)])
      assert.lengthOf(yield* near.receive, 2)
      const third = yield* Effect.forkChild(far.send([big(1)]))
      yield* TestClock.adjust("10 seconds")
      assert.isUndefined(third.pollUnsafe())
      assert.strictEqual(far.bytesReceived(), 0)
      yield* network.reopen({ from: "a", to: "b" })
      yield* Fiber.join(third)
      yield* TestClock.adjust("1 minute")
      assert.deepStrictEqual(yield* far.receive, [frame(1)])
    })
  )

  it.effect("resets every connection between two hosts, but allows new dials", () =>
    Effect.gen(function* () {
      const { a, address, far, listener, near, network } = yield* pair()
      const c = yield* connect(a, network.transport("c"))
      yield* far.send([frame(1)])
      const receiving = yield* Effect.forkChild(reason(far.receive))
      yield* network.cut("a", "b")
      assert.deepStrictEqual(yield* near.receive, [frame(1)], "frames that arrived before can be received")
      assert.strictEqual(yield* reason(near.receive), "Reset")
      assert.strictEqual(yield* Fiber.join(receiving), "Reset")
      assert.strictEqual(yield* reason(near.send([frame(1)])), "Closed")
      yield* c.near.send([frame(9)])
      assert.deepStrictEqual(yield* c.far.receive, [frame(9)])
      yield* a.dial(address, plain)
      yield* listener.accept
    })
  )

  it.effect("suspends a paused host's operations, while its kernel still accepts connections and bytes", () =>
    Effect.gen(function* () {
      const { a, address, b, far, listener, near, network } = yield* pair({ window: 100 })
      yield* network.pause("b")
      yield* near.send([big(200)])
      assert.strictEqual(far.bytesReceived(), 204)
      const sending = yield* Effect.forkChild(near.send([frame(1)]))
      const receiving = yield* Effect.forkChild(far.receive)
      const answering = yield* Effect.forkChild(far.send([frame(2)]))
      yield* a.dial(address, plain)
      const accepting = yield* Effect.forkChild(listener.accept)
      const dialing = yield* Effect.forkChild(b.dial((yield* a.listen(plain)).addresses[0]!, plain))
      yield* TestClock.adjust("1 hour")
      const waiting = [sending, receiving, answering, accepting, dialing]
      for (const fiber of waiting) assert.isUndefined(fiber.pollUnsafe())
      yield* network.resume("b")
      yield* Effect.forEach(waiting, (fiber) => Fiber.join<unknown, TransportError>(fiber))
    })
  )

  it.effect("closes the connections and ports of a killed host until it restarts", () =>
    Effect.gen(function* () {
      const { a, address, b, far, listener, near, network } = yield* pair()
      const other = yield* connect(b, a)
      yield* other.far.send([frame(1)])
      const accepting = yield* Effect.forkChild(reason(listener.accept))
      yield* network.kill("b")
      assert.strictEqual(yield* reason(near.receive), "Closed")
      assert.strictEqual(yield* reason(other.far.receive), "Reset", "there was unread data")
      assert.strictEqual(yield* reason(far.receive), "Closed")
      assert.strictEqual(yield* reason(far.send([frame(1)])), "Closed")
      assert.strictEqual(yield* Fiber.join(accepting), "Unreachable")
      assert.strictEqual(yield* reason(a.dial(address, plain)), "Refused")
      assert.strictEqual(yield* reason(b.dial(address, plain)), "Unreachable")
      assert.strictEqual(yield* reason(b.listen(plain)), "Unreachable")
      yield* network.restart("b")
      yield* connect(a, b)
    })
  )

  it.effect("hides the death of a host behind a partition until it heals", () =>
    Effect.gen(function* () {
      const { near, network } = yield* pair()
      yield* network.partition([["a"], ["b"]])
      yield* network.kill("b")
      const receiving = yield* Effect.forkChild(reason(near.receive))
      yield* TestClock.adjust("1 minute")
      assert.isUndefined(receiving.pollUnsafe())
      yield* network.heal
      yield* TestClock.adjust("2 minutes")
      assert.strictEqual(yield* Fiber.join(receiving), "Closed")
    })
  )

  it.effect("drops and reopens a route repeatedly (flap)", () =>
    Effect.gen(function* () {
      const { far, near, network } = yield* pair()
      const flapping = yield* Effect.forkChild(
        network.flap(["a", "b"], { down: "10 seconds", up: "5 seconds", times: 2 })
      )
      yield* TestClock.adjust(0)
      yield* near.send([frame(1)])
      yield* TestClock.adjust("10 seconds")
      assert.strictEqual(far.bytesReceived(), 0)
      yield* TestClock.adjust("20 seconds")
      yield* Fiber.join(flapping)
      assert.strictEqual(far.bytesReceived(), 5)
    })
  )

  it.effect("fires no timer of a paused host; after resume, overdue timers fire before frames are received", () =>
    Effect.gen(function* () {
      const { far, near, network } = yield* pair()
      const log: Array<string> = []
      const record = (what: string) =>
        Effect.map(Clock.currentTimeMillis, (now) => void log.push(`${what} at ${now - startedAt}`))
      const startedAt = yield* Clock.currentTimeMillis
      const ticking = Effect.forever(Effect.andThen(Effect.sleep("1 seconds"), record("tick")))
      const receiving = Effect.andThen(far.receive, record("frame"))
      yield* Effect.forkChild(Effect.provideService(ticking, Clock.Clock, network.clock("b")))
      yield* Effect.forkChild(receiving)
      yield* TestClock.adjust("1500 millis")
      yield* network.pause("b")
      yield* near.send([frame(1)])
      yield* TestClock.adjust("30 seconds")
      yield* network.resume("b")
      yield* TestClock.adjust("1 seconds")
      assert.deepStrictEqual(log, ["tick at 1000", "tick at 31500", "frame at 31500", "tick at 32500"])
    })
  )
})
