import type { Lookup } from "@gc/core/Discovery"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import * as TestClock from "effect/testing/TestClock"
import type { Options } from "../../src/Gossip.ts"
import type { Format } from "../../src/internal/format.ts"
import { runGossip } from "../../src/internal/run.ts"
import { readOptions } from "../../src/internal/settings.ts"
import type { MakeSockets, Scan, SocketEvents } from "../../src/internal/sockets.ts"
import { contextOf } from "./network.ts"
import { textOf } from "./running.ts"

/**
 * Runs a source on a simulated network, in virtual time. A packet consists of the name of its sender, or of `self`,
 * `stranger` or `flood`.
 */
export const runOnFakeNetwork = Effect.fnUntraced(function* (options: Options = {}, announce = true) {
  const settings = yield* readOptions(options)
  const lookups: Array<Lookup> = []
  const sentAt: Array<number> = []
  const openedAt: Array<number> = []
  const scannedAt: Array<number> = []
  const network = { returnsBeacons: true, canBind: true, scan: { joined: 1, problems: [] } as Scan }
  let events: SocketEvents | undefined
  const clock = yield* TestClock.testClockWith(Effect.succeed)
  const now = () => clock.currentTimeMillisUnsafe()
  const receive = (text: string) => events?.onPacket(Buffer.from(text), "10.0.0.1")
  const makeSockets: MakeSockets = (_, socketEvents) => {
    events = socketEvents
    let isReady = false
    const send = () => {
      if (!isReady) return
      sentAt.push(now())
      socketEvents.onSent("if0")
      if (network.returnsBeacons) receive("self")
    }
    return {
      open: Effect.suspend(() => {
        openedAt.push(now())
        return network.canBind ? Effect.void : Effect.fail("cannot bind: EADDRINUSE")
      }),
      scan: () => {
        scannedAt.push(now())
        if (network.scan.joined > 0 && !isReady) {
          isReady = true
          queueMicrotask(() => socketEvents.onReady("if0"))
        }
        if (network.scan.joined === 0) isReady = false
        return network.scan
      },
      send,
      close: () => {
        isReady = false
      }
    }
  }
  const format: Format = {
    capacity: 100,
    encode: () => new Uint8Array(1),
    decode: (bytes) => {
      const key = Buffer.from(bytes).toString()
      if (key === "self") return { _tag: "Own" }
      if (key === "stranger") return { _tag: "Junk", reason: "tag" }
      if (key === "flood") return { _tag: "Junk", reason: "overload" }
      const { addresses } = contextOf(key).self
      const peers = addresses.map((address) => ({ name: contextOf(key).self.name, address }))
      return { _tag: "Peer", key, peers, generation: 1, isAuthentic: true }
    }
  }
  yield* Effect.forkScoped(
    Stream.runForEach(runGossip({ ...settings, announce }, contextOf("a").self, format, makeSockets), (lookup) =>
      Effect.sync(() => void lookups.push(lookup))
    )
  )
  yield* TestClock.adjust("5 millis")
  return {
    network,
    lookups,
    texts: () => lookups.map(textOf),
    sentAt,
    openedAt,
    scannedAt,
    receive,
    breakSocket: () => events?.onReceiveError("EBADF")
  }
})
