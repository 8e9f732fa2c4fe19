import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import { vi } from "vitest"
import type { WebSocket } from "ws"
import { local, numbered, onWire, pair, rawPair } from "./support.ts"

/** Replaces the clock of `setInterval` until the scope closes. */
const virtualIntervals = Effect.acquireRelease(
  Effect.sync(() => vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] })),
  () => Effect.sync(() => vi.useRealTimers())
)

const next = (raw: WebSocket, event: "message" | "pong") =>
  Effect.callback<void>((resume) => void raw.once(event, () => resume(Effect.void)))

/** Advances the virtual clock, and returns the number of pings that the node sends meanwhile. */
const pingsWithin = Effect.fnUntraced(function* (raw: WebSocket, millis: number) {
  let pings = 0
  const count = () => pings++
  raw.on("ping", count)
  vi.advanceTimersByTime(millis)
  // The pong arrives after every ping that the node has written so far.
  raw.ping()
  yield* next(raw, "pong")
  raw.off("ping", count)
  return pings
})

describe("a connection", () => {
  it.live("gets a ping at least every 15 seconds while it is idle", () =>
    Effect.gen(function* () {
      yield* virtualIntervals
      const { raw } = yield* rawPair()
      for (let round = 0; round < 3; round++) assert.isAtLeast(yield* pingsWithin(raw, 15_000), 1)
    })
  )

  it.live("gets no ping while it has traffic in both directions", () =>
    Effect.gen(function* () {
      yield* virtualIntervals
      const { raw, server } = yield* rawPair()
      for (let round = 0; round < 8; round++) {
        raw.send(onWire(numbered(round, 9)))
        yield* server.send(yield* server.receive)
        yield* next(raw, "message")
        assert.strictEqual(yield* pingsWithin(raw, 5_000), 0)
      }
    })
  )

  it.live.each(["sends", "receives"] as const)("gets a ping if the node only %s on it", (direction) =>
    Effect.gen(function* () {
      yield* virtualIntervals
      const { raw, server } = yield* rawPair()
      if (direction === "sends") yield* Effect.andThen(server.send([numbered(1, 9)]), next(raw, "message"))
      else {
        raw.send(onWire(numbered(1, 9)))
        yield* server.receive
      }
      assert.strictEqual(yield* pingsWithin(raw, 7_500), 1)
    })
  )

  it.live.each([1, "100 days", Infinity] as const)("gets no ping within 400 ms if keepAlive is %s", (keepAlive) =>
    Effect.gen(function* () {
      yield* virtualIntervals
      const { raw } = yield* rawPair({ ...local, keepAlive })
      assert.strictEqual(yield* pingsWithin(raw, 400), 0)
    })
  )

  it.live("has a timer at each end that does not keep the process alive, and ends with the connection", () =>
    Effect.gen(function* () {
      yield* virtualIntervals
      // No spy: restoring the mocks in a later file of this worker would bring back the virtual `setInterval`.
      const virtual = setInterval
      const started: Array<NodeJS.Timeout> = []
      const recording = (run: () => void, millis: number) => started[started.push(virtual(run, millis)) - 1]
      Object.assign(globalThis, { setInterval: recording })
      yield* Effect.addFinalizer(() => Effect.sync(() => void Object.assign(globalThis, { setInterval: virtual })))
      yield* Effect.scoped(pair())
      assert.deepStrictEqual(
        started.map((timer) => timer.hasRef()),
        [false, false]
      )
      while (vi.getTimerCount() > 0) yield* Effect.sleep("2 millis")
    })
  )
})
