/**
 * An observer that has the cookie, and sends frames that only members may send.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as Metric from "effect/Metric"
import * as G from "./gch1.ts"
import { dialAs, acceptAs, party, reach } from "./handshakes.ts"
import { startVictim, cluster, type Victim } from "./victim.ts"
import { plainTo, plainServer } from "./wire.ts"
import { until, withOwnMetrics } from "../support.ts"
import type { TransportUnderTest } from "../transportUnderTest.ts"

export const meddlingObservers = (subject: TransportUnderTest): void => {
  /** Returns an identity with the capability bit of observers. */
  const watching = (name = "mallory@127.0.0.1") => G.identity({ cluster, name }, { 7: G.int(8, 1) })

  const heartbeat = (ackRequested: 0 | 1) => G.frame(0x11, G.int(4, 7), Buffer.of(ackRequested), G.int(4, 0))

  const bytes8 = (text: string) => Buffer.concat([Buffer.of(text.length), Buffer.from(text)])

  const peers = G.frame(
    0x15,
    G.int(2, 1),
    bytes8("x@127.0.0.1"),
    Buffer.alloc(16, 1),
    G.int(8, 1),
    Buffer.of(1),
    bytes8("tcp://127.0.0.1:1")
  )

  const forbidden: ReadonlyArray<readonly [what: string, frame: Buffer]> = [
    ["META", G.metaOf()],
    ["CHECK", G.frame(0x13, G.int(4, 1), Buffer.alloc(16))],
    ["VOUCH", G.frame(0x14, G.int(4, 1), Buffer.of(1), G.int(4, 0))],
    ["PEERS", peers],
    ["CHANNEL", G.frame(0x18, G.int(2, 0), Buffer.from("chat"))],
    ["CREDIT", G.frame(0x19, G.int(2, 0), G.int(4, 1))],
    ["EVENT", G.frame(0x1a, Buffer.of(0))],
    ["DATA", G.frame(0x20, G.int(2, 0), Buffer.of(0), Buffer.from("hello"))],
    ["a frame of an unknown type", G.frame(0x42, Buffer.of(1))],
    ["a frame of the handshake", G.frame(0x05, Buffer.alloc(46))]
  ]

  /** Observes a node, and sends these frames. Returns the types of the received frames until the node closes. */
  const say = (victim: Victim, mode: "plain" | "psk", ...frames: ReadonlyArray<Buffer>) =>
    Effect.promise(async () => {
      const wire = await reach(subject, victim.port, mode)
      const us = party(wire, mode === "plain" ? 0 : 1, { identity: watching() })
      // The node ends its snapshot before it reads these frames.
      const [first] = await dialAs(wire, us, undefined, Buffer.alloc(0))
      const second = await wire.next()
      wire.send(...frames)
      const rest = await wire.rest()
      return [first, second, ...rest].map((frame) => frame?.subarray(4, 6).toString("hex"))
    })

  const counted = (event: string) =>
    Effect.map(Metric.snapshot, (metrics) => {
      const found = metrics.find(({ attributes }) => attributes?.["event"] === event)
      return found?.type === "Counter" ? Number(found.state.count) : 0
    })

  /** Waits for a counter, because the node updates its counters with its timer. */
  const untilCounted = (event: string) =>
    Effect.flatMap(Effect.context<never>(), (context) => until(() => Effect.runSyncWith(context)(counted(event)) === 1))

  const up = "1a01"
  const synced = "1a00"
  const protocol = "1705"

  describe("an observer", () => {
    for (const [what, frame] of forbidden) {
      it.live(`loses its link if it sends ${what}, and its further frames are ignored`, () =>
        withOwnMetrics(
          Effect.gen(function* () {
            const victim = yield* startVictim(subject, { security: "plain", detector: "test" })
            const received = yield* say(victim, "plain", frame, heartbeat(1), heartbeat(1))
            assert.deepStrictEqual(received, [up, synced, protocol])
            assert.lengthOf(yield* victim.service.members, 1)
            assert.lengthOf(victim.events, 1)
            yield* untilCounted(what.startsWith("a frame") ? "links_violation" : "observers_violation")
          })
        )
      )
    }

    it.live("may request heartbeat acknowledgements in each mode", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          for (const mode of ["plain", "psk"] as const) {
            const victim = yield* startVictim(subject, { security: mode, node: `${mode}@127.0.0.1` })
            const received = yield* say(victim, mode, heartbeat(1), heartbeat(0), G.frame(0x17, Buffer.of(2)))
            assert.deepStrictEqual(received, [up, synced, "1200"])
          }
        })
      )
    )

    it.live("loses its link if it requests acknowledgements without reading them", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain" })
          yield* Effect.promise(async () => {
            const wire = await plainTo(subject, victim.port)
            await dialAs(wire, party(wire, 0, { identity: watching() }), undefined, Buffer.alloc(0))
            wire.socket.pause()
            const many = Buffer.concat(Array.from({ length: 10_000 }, () => heartbeat(1)))
            const write = () => wire.socket.destroyed || wire.socket.write(many, () => setImmediate(write))
            write()
            await wire.closed
          })
          assert.lengthOf(victim.events, 1)
        })
      )
    )
  })

  describe("a member", () => {
    it.live("loses its link if it sends an EVENT frame, which is only for observers", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain", detector: "test" })
          const received = yield* Effect.promise(async () => {
            const wire = await plainTo(subject, victim.port)
            await dialAs(wire, party(wire, 0))
            wire.send(G.frame(0x1a, Buffer.of(0)))
            return (await wire.rest()).map((frame) => frame.subarray(4, 6).toString("hex"))
          })
          assert.strictEqual(received.at(-1), protocol)
          yield* until(() => victim.events.length >= 2)
          assert.strictEqual(victim.events[1]?._tag, "Up")
        })
      )
    )

    it.live("is refused as malformed if it answers a dial with the identity of an observer", () =>
      withOwnMetrics(
        Effect.gen(function* () {
          const victim = yield* startVictim(subject, { security: "plain" })
          const received: Array<string> = []
          const port = yield* plainServer(subject, (wire) => {
            void acceptAs(wire, party(wire, 0, { identity: watching() })).then((frames) => {
              received.push(...frames.map((frame) => frame.subarray(4, 7).toString("hex")))
              wire.socket.destroy()
            })
          })
          yield* victim.unchangedBy(
            Effect.gen(function* () {
              const error = yield* Effect.flip(victim.connect(port))
              assert.strictEqual(error.reason, "malformed")
            }),
            1
          )
          assert.deepStrictEqual(received, ["050003"], "READY with the decision malformed")
        })
      )
    )
  })
}
