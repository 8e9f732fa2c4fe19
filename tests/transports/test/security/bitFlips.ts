/**
 * Each single bit of each handshake frame, changed on its way to a node that listens or dials.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import * as G from "./gch1.ts"
import { dialAs, acceptAs, party, reach, secrets, flipped, type Message, type Tamper } from "./handshakes.ts"
import { startVictim, type Victim } from "./victim.ts"
import { plainServer, secureServer, servingKey, type Wire } from "./wire.ts"
import { apart, withOwnMetrics } from "../support.ts"
import { hasMode, type TransportUnderTest } from "../transportUnderTest.ts"

export const bitFlips = (subject: TransportUnderTest): void => {
  const modes = (
    [
      { security: "plain", mode: 0 },
      { security: "psk", mode: 1 }
    ] as const
  ).filter(({ security }) => hasMode(subject, security))

  const flipping =
    (message: Message, bit: number): Tamper =>
    (sent, wire) =>
      sent === message ? flipped(wire, bit) : wire

  /**
   * Returns the bits to change: all of them without TLS, and one of each byte with TLS, where handshakes take longer.
   */
  const bitsOf = (bytes: number, security: "plain" | "psk"): ReadonlyArray<number> =>
    Array.from({ length: security === "plain" ? bytes * 8 : bytes }, (_, index) =>
      security === "plain" ? index : index * 8 + (index % 8)
    )

  /** Runs a handshake with a listening node. Returns the length of the message, and whether the node accepted it. */
  const dialing = (victim: Victim, { mode, security }: (typeof modes)[number], message: Message, bit?: number) =>
    Effect.promise(async () => {
      let bytes = 0
      const wire = await reach(subject, victim.port, security)
      const believed = await dialAs(wire, party(wire, mode), (sent, frame) => {
        if (sent !== message) return frame
        bytes = frame.length
        return bit === undefined ? frame : flipping(message, bit)(sent, frame)
      })
      wire.socket.destroy()
      await wire.closed
      return { bytes, believed: believed.some((frame) => G.typeOf(frame) === 0x10) }
    })

  describe("a node that listens", () => {
    for (const each of modes) {
      for (const message of ["HELLO", "AUTH", "READY"] as const) {
        it.live(
          `refuses ${message} in ${each.security} mode with ${each.security === "plain" ? "any one bit" : "a bit of any byte"} changed, and nothing changes`,
          () =>
            withOwnMetrics(
              Effect.gen(function* () {
                const { believed, bytes } = yield* apart(
                  Effect.flatMap(startVictim(subject, { security: each.security }), (node) =>
                    dialing(node, each, message)
                  )
                )
                const victim = yield* startVictim(subject, { security: each.security })
                assert.isTrue(believed, "the unchanged message is accepted")
                const bits = bitsOf(bytes, each.security)
                const results = yield* victim.unchangedBy(
                  Effect.forEach(bits, (bit) => dialing(victim, each, message, bit), { concurrency: 8 })
                )
                assert.deepStrictEqual(
                  bits.filter((_, index) => results[index]?.believed),
                  []
                )
                assert.lengthOf(results, bits.length)
              })
            )
        )
      }
    }
  })

  describe("a node that dials", () => {
    for (const each of modes) {
      for (const message of ["CHALLENGE", "WELCOME"] as const) {
        it.live(
          `refuses ${message} in ${each.security} mode with ${each.security === "plain" ? "any one bit" : "a bit of any byte"} changed, and nothing changes`,
          () =>
            withOwnMetrics(
              Effect.gen(function* () {
                let [bytes, bit]: [number, number | undefined] = [0, undefined]
                let ending: Promise<number | undefined> = Promise.resolve(undefined)
                const act = (wire: Wire) => {
                  const tamper: Tamper = (sent, frame) => {
                    if (sent !== message) return frame
                    bytes = frame.length
                    return bit === undefined ? frame : flipped(frame, bit)
                  }
                  ending = acceptAs(wire, party(wire, each.mode), tamper).then(([first]) => {
                    wire.socket.destroy()
                    return G.typeOf(first)
                  })
                }
                const port = yield* each.security === "plain"
                  ? plainServer(subject, act)
                  : secureServer(subject, servingKey(secrets.psk), act)
                yield* apart(
                  Effect.flatMap(startVictim(subject, { security: each.security }), (node) =>
                    Effect.exit(node.connect(port, each.security))
                  )
                )
                assert.strictEqual(
                  yield* Effect.promise(() => ending),
                  5,
                  "the unchanged message is answered with READY"
                )
                const victim = yield* startVictim(subject, { security: each.security })
                const bits = bitsOf(bytes, each.security)
                yield* victim.unchangedBy(
                  Effect.forEach(bits, (next) =>
                    Effect.gen(function* () {
                      bit = next
                      yield* Effect.flip(victim.connect(port, each.security))
                      assert.notStrictEqual(yield* Effect.promise(() => ending), 5, `bit ${next}`)
                    })
                  ),
                  bits.length
                )
              })
            )
        )
      }
    }
  })
}
