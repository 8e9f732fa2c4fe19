import { assert, describe, it } from "@effect/vitest"
import type * as Cluster from "@gc/core/Cluster"
import * as Peer from "@gc/core/Peer"
import type { SecurityMode } from "@gc/core/Transport"
import { runningTime } from "@gc/harness/pause"
import * as Effect from "effect/Effect"
import * as Stream from "effect/Stream"
import { createHash } from "node:crypto"
import { until, onWire, quietly } from "./support.ts"
import { join, at } from "./joining.ts"
import type { TransportUnderTest } from "./transportUnderTest.ts"
import { flood, farAway } from "./flooding.ts"

export const floods = (subject: TransportUnderTest): void => {
  const tag = createHash("sha256").update("gch1-cluster\0orders").digest().subarray(0, 8)

  /** The first bytes of a node, which an attacker can copy: a complete HELLO, or most of a ClientHello. */
  const openings = {
    plain: subject.opening(
      onWire(Buffer.concat([Buffer.from("\x01GCH1\x01\x01\x00\x01\x01"), tag, Buffer.from("\x02k0"), Buffer.alloc(32)]))
    ),
    psk: Buffer.concat([Buffer.from("160301020001", "hex"), Buffer.alloc(300)])
  }

  const several = ["127.0.0.2", "127.0.0.3", "127.0.0.4", "127.0.0.5"]

  const kinds = [
    { what: "that send a single byte, from the address of the new node", from: ["127.0.0.1"], begins: false },
    { what: "that send a single byte, from four other addresses", from: several, begins: false },
    { what: "that begin as a node does, from four other addresses", from: several, begins: true }
  ]

  const sockets = 500

  /**
   * Joins a new node, which has to succeed at the first attempt. Its connection queues behind the sockets of the flood,
   * and a slow machine needs more than a second to accept each of those once. So a join that takes longer still passes
   * if the flood has gone round at most twice in the meantime.
   */
  const joinDuring = Effect.fnUntraced(function* (
    connections: () => number,
    a: Cluster.Service,
    peer: Peer.Peer,
    security: SecurityMode
  ) {
    const newcomer = yield* join(subject, { security, detector: "lan" })
    const arrived = a.events.pipe(
      Stream.takeUntil(({ _tag, member }) => _tag === "Up" && member.name === newcomer.self.name),
      Stream.runDrain
    )
    const [began, cpuBefore, before] = [runningTime(), process.threadCpuUsage(), connections()]
    yield* Effect.all([newcomer.connect(peer), arrived], { concurrency: "unbounded" })
    // `runningTime` also stops while the flood blocks the event loop, which has to count.
    const { system, user } = process.threadCpuUsage(cpuBefore)
    const millis = Math.max(runningTime() - began, (system + user) / 1_000)
    const rounds = (connections() - before) / sockets
    assert.isTrue(millis <= 1_000 || rounds <= 2, `the join took ${millis} ms and ${rounds} rounds of the flood`)
  })

  /** Each test needs the whole machine, so call this from a file whose name ends in `.alone.long.test.ts`. */
  describe(`${sockets} sockets that reconnect as soon as they are dropped`, () => {
    for (const security of ["plain", "psk"] as const) {
      for (const { begins, from, what } of kinds) {
        it.live(`don't hold up a join in ${security} mode, even those ${what}`, () =>
          quietly(
            Effect.gen(function* () {
              const a = yield* join(subject, { node: "a@127.0.0.1", security, detector: "lan" })
              const { port } = a.self.addresses[0]!
              const opening = begins ? openings[security] : openings[security].subarray(0, 1)
              const connections = yield* flood({ port, sockets, from, opening })
              const town = Peer.fromAddress(yield* farAway(subject, port, 25))
              yield* until(() => connections() >= 2 * sockets)
              for (const peer of [at(a.self), town, town, town]) yield* joinDuring(connections, a, peer, security)
            })
          )
        )
      }
    }
  })
}
