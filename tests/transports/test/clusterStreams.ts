import { assert, describe, it } from "@effect/vitest"
import type * as Address from "@gc/core/Address"
import * as NodeName from "@gc/core/NodeName"
import * as Peer from "@gc/core/Peer"
import { runningTime } from "@gc/harness/pause"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Fiber from "effect/Fiber"
import * as Scope from "effect/Scope"
import * as net from "node:net"
import { until } from "./support.ts"
import { start, sees, healthy } from "./clusterNodes.ts"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"

export const clusterStreams = (subject: TransportUnderTest): void => {
  /** Starts a TCP proxy in front of a node. `pass` passes on the bytes of each direction. */
  const proxy = (to: Address.Address, pass: (from: net.Socket, into: net.Socket) => void) =>
    Effect.acquireRelease(
      Effect.callback<{ readonly address: Address.Address; readonly close: () => void }>((resume) => {
        const sockets = new Set<net.Socket>()
        const server = net.createServer((near) => {
          const far = net.connect({ host: to.host, port: to.port, noDelay: true })
          near.setNoDelay(true)
          for (const [from, into] of [
            [near, far],
            [far, near]
          ] as const) {
            sockets.add(from)
            from.on("error", () => {})
            from.on("close", () => into.destroy())
            pass(from, into)
          }
        })
        server.listen(0, "127.0.0.1", () => {
          const { port } = server.address() as net.AddressInfo
          const close = () => {
            server.close()
            for (const socket of sockets) socket.destroy()
          }
          resume(Effect.succeed({ address: addressAt(subject, port), close }))
        })
      }),
      ({ close }) => Effect.sync(close)
    )

  /** Returns the number of open handles of a kind in this process. */
  const handles = (kind: RegExp) => process.getActiveResourcesInfo().filter((name) => kind.test(name)).length

  const b = NodeName.make("b@127.0.0.1")

  describe("the connections of a cluster", () => {
    it.live("may deliver one byte at a time", () =>
      Effect.gen(function* () {
        const target = yield* start(subject, "b", { security: "plain" })
        const slow = yield* proxy(target.address, (from, into) =>
          from.on("data", (chunk: Uint8Array) => {
            for (const byte of chunk) into.write(Uint8Array.of(byte))
          })
        )
        const a = yield* start(subject, "a", { security: "plain", peers: [slow.address], detector: "lan" })
        yield* sees(a, "a", "b")
        const [from, to] = [
          yield* a.cluster.unstableInternals().channels.open("x"),
          yield* target.cluster.unstableInternals().channels.open("x")
        ]
        yield* from.send(b, new Uint8Array(2_000).fill(7))
        const [message] = yield* to.receive
        assert.deepStrictEqual(message.message, new Uint8Array(2_000).fill(7))
      })
    )

    it.live("close in bounded time if a peer never reads, and waiting senders fail", () =>
      Effect.gen(function* () {
        const target = yield* start(subject, "b", { security: "plain" })
        let stopped = false
        const stuck = yield* proxy(target.address, (from, into) =>
          from.on("data", (chunk: Uint8Array) => {
            if (stopped) from.pause()
            else into.write(chunk)
          })
        )
        const a = yield* start(subject, "a", { security: "plain", peers: [stuck.address], detector: "erlang" })
        yield* sees(a, "a", "b")
        yield* target.cluster.unstableInternals().channels.open("x")
        const channel = yield* a.cluster.unstableInternals().channels.open("x")
        stopped = true
        const sending = yield* Effect.forkChild(
          Effect.flip(
            Effect.forEach(
              Array.from({ length: 64 }, (_, index) => index),
              () => channel.send(b, new Uint8Array(1_000_000)),
              { concurrency: "unbounded" }
            )
          )
        )
        yield* Effect.yieldNow
        const before = runningTime()
        yield* a.cluster.leave
        assert.isBelow(runningTime() - before, 5_500)
        assert.strictEqual((yield* Fiber.join(sending)).reason._tag, "LinkLost")
      })
    )

    for (const security of ["plain", "psk"] as const) {
      it.live(`deliver LEAVE behind all messages in flight in ${security} mode`, () =>
        Effect.gen(function* () {
          const { a, b: other } = yield* healthy(subject, security)
          const { name } = a.cluster.self
          let received = 0
          for (const node of [a, other]) {
            const channel = yield* node.cluster.unstableInternals().channels.open("x")
            const toAll = channel.broadcast(new Uint8Array(100_000))
            yield* Effect.forkScoped(Effect.repeat(toAll, { while: (handed) => handed.length > 0 }))
            yield* Effect.forkScoped(
              Effect.forever(Effect.map(channel.receive, ({ length }) => void (received += length)))
            )
          }
          yield* until(() => received > 100)
          yield* a.stop
          yield* sees(other, "b")
          assert.deepStrictEqual(
            other.events.filter(({ member }) => member.name === name).map(({ _tag }) => _tag),
            ["Up", "Updated", "Left"]
          )
        })
      )
    }

    for (const security of ["plain", "psk"] as const) {
      it.live(`leave no socket and no timer behind in ${security} mode`, () =>
        Effect.gen(function* () {
          yield* until(() => handles(/TCP/) === 0)
          const timers = handles(/Timeout/)
          const scope = yield* Scope.make()
          yield* Effect.gen(function* () {
            const { a } = yield* healthy(subject, security)
            const c = yield* start(subject, "c", { security, peers: [a.address, addressAt(subject, 1)] })
            yield* sees(c, "a", "b", "c")
            yield* Effect.flip(c.cluster.connect(Peer.fromAddress(addressAt(subject, 1))))
            const stranger = yield* start(subject, "x", { security, peers: [a.address], cluster: "another" })
            yield* Effect.flip(stranger.cluster.connect(Peer.fromAddress(a.address)))
          }).pipe(Scope.provide(scope))
          yield* Scope.close(scope, Exit.void)
          // `until` has a timer, too.
          yield* until(() => handles(/TCP/) === 0 && handles(/Timeout/) <= timers + 1)
        })
      )
    }
  })
}
