import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Transport from "@gc/core/Transport"
import { TransportError, Unreachable } from "@gc/core/TransportError"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import { execFileSync } from "node:child_process"
import * as net from "node:net"
import { type Node, sees, start } from "./clusterNodes.ts"
import { addressAt, type TransportUnderTest } from "./transportUnderTest.ts"
import { counted, openSockets, turns, until, untilCounted, withOwnMetrics } from "./support.ts"

type Service = Transport.Transport["Service"]

const knockAt = ({ dial }: Service, address: Address.Address): Effect.Effect<Transport.KnockResult> =>
  Effect.callback((resume) => void dial.knock?.(address, 30_000, (result) => resume(Effect.succeed(result))))

const noRoute = (address: Address.Address) =>
  new TransportError({
    transport: "test",
    address: Address.format(address),
    reason: new Unreachable({ code: "ENETUNREACH" })
  })

export const knocking = (subject: TransportUnderTest): void => {
  const make = (): Service => subject.make({ host: "127.0.0.1", port: 0 })

  /** Starts a TCP proxy in front of a node. `cut` ends its connections, and `close` its listener, too. */
  const proxy = (to: Address.Address) =>
    Effect.acquireRelease(
      Effect.callback<{ address: Address.Address; cut: () => void; close: () => void }>((resume) => {
        const sockets = new Set<net.Socket>()
        const server = net.createServer((near) => {
          const far = net.connect({ host: to.host, port: to.port })
          for (const socket of [near, far])
            sockets.add(socket.on("error", () => [near, far].map((end) => end.destroy())))
          near.pipe(far).pipe(near)
        })
        const cut = () => sockets.forEach((socket) => socket.destroy())
        const close = () => {
          server.close()
          cut()
        }
        server.listen(0, "127.0.0.1", () =>
          resume(
            Effect.succeed({ address: addressAt(subject, (server.address() as net.AddressInfo).port), cut, close })
          )
        )
      }),
      ({ close }) => Effect.sync(close)
    )

  /**
   * Connects `a` to `b` through a proxy. `b` never dials, and `steps` records the knocks and dials of `a` from now on.
   *
   * Three timers would race the answer to a knock. The knock therefore gets a long timeout. `a` can't reach the address
   * that `b` advertises, as behind a port mapping. And without peer exchange, `a` doesn't dial the proxy to check
   * whether it is a load balancer.
   */
  const throughProxy = Effect.fnUntraced(function* (keepsKnock: boolean) {
    const settings = { security: "plain", detector: "erlang", peerExchange: false } as const
    const b = yield* start(subject, "b", { ...settings, transport: { ...make(), dial: () => Effect.never } })
    const between = yield* proxy(b.address)
    const inner = make()
    const steps: Array<string> = []
    const dial: Service["dial"] = (address, security) => {
      if (address.port !== between.address.port) return keepsKnock ? Effect.never : Effect.fail(noRoute(address))
      steps.push("dial")
      return inner.dial(address, security)
    }
    const knock: Transport.Knock = (address, timeout, onResult) => {
      if (address.port !== between.address.port) {
        const timer = setTimeout(onResult, timeout, "unanswered")
        return () => clearTimeout(timer)
      }
      return inner.dial.knock!(address, 30_000, (result) => {
        steps.push(result)
        onResult(result)
      })
    }
    const transport = { ...inner, dial: keepsKnock ? Object.assign(dial, { knock }) : dial }
    const a = yield* start(subject, "a", { ...settings, peers: [between.address], transport })
    yield* sees(a, "a", "b")
    yield* sees(b, "a", "b")
    steps.length = 0
    return { a, between, steps }
  })

  const downOf = ({ events }: Node) => events.find((event) => event._tag === "Down")

  describe("a knock, which tests whether a port is open,", () => {
    it.live("is accepted by a listener, refused by a closed port, and fails for a host name", () =>
      Effect.gen(function* () {
        const { address, stop } = yield* start(subject, "a")
        const merged = Transport.merge({ ...make(), protocols: ["other"], dial: () => Effect.never }, make())
        assert.strictEqual(yield* knockAt(merged, address), "accepted")
        assert.strictEqual(yield* knockAt(merged, Address.make("other", address.host, address.port)), "failed")
        assert.strictEqual(yield* knockAt(merged, Address.make(address.protocol, "localhost", address.port)), "failed")
        yield* stop
        assert.strictEqual(yield* knockAt(merged, address), "refused")
      })
    )

    it.live("has no result and leaves no socket open if it is cancelled", () =>
      Effect.gen(function* () {
        const { address } = yield* start(subject, "a")
        const before = openSockets()
        const results: Array<string> = []
        make().dial.knock!(address, 1, (result) => results.push(result))()
        yield* knockAt(make(), address)
        yield* until(() => openSockets() <= before)
        assert.deepStrictEqual(results, [])
      })
    )

    for (const security of ["plain", "psk"] as const) {
      it.live(`causes no warning in ${security} mode`, () => {
        const warnings: Array<unknown> = []
        return Effect.gen(function* () {
          const { address } = yield* start(subject, "a", { security })
          const before = openSockets()
          for (let index = 0; index < 20; index++) yield* knockAt(make(), address)
          yield* until(() => openSockets() <= before)
          yield* turns
          assert.deepStrictEqual(warnings, [])
        }).pipe(
          Effect.provide(Logger.layer([Logger.make(({ message }) => void warnings.push(message))])),
          Effect.provideService(References.MinimumLogLevel, "Warn")
        )
      })
    }

    it.live("displaces no pending connection if it has ended while the listener was paused", () =>
      Effect.gen(function* () {
        const transport = subject.make({ host: "127.0.0.1", port: 0, maxPending: 1 })
        const { address } = yield* start(subject, "a", { transport })
        const pending = yield* Effect.acquireRelease(
          Effect.sync(() => net.connect(address).on("error", () => {})),
          (socket) => Effect.sync(() => socket.destroy())
        )
        yield* until(() => !pending.connecting)
        const script = `const s = require("net").connect(${address.port}, "127.0.0.1", () => s.resetAndDestroy())`
        execFileSync(process.execPath, ["-e", script])
        const dropped = `gc_${subject.name}_dropped_connections_total`
        yield* untilCounted(dropped, 1, { reason: "handshake" })
        assert.strictEqual(yield* counted(dropped, { reason: "evicted" }), 0)
      }).pipe(withOwnMetrics)
    )
  })

  describe("a node that has lost its link to a member", () => {
    it.live("marks the member as down, without a dial, if a knock finds its port closed", () =>
      Effect.gen(function* () {
        const { a, between, steps } = yield* throughProxy(true)
        between.close()
        yield* until(() => downOf(a) !== undefined)
        assert.deepInclude(downOf(a), { reason: "closed" })
        assert.strictEqual(steps[0], "refused")
      })
    )

    it.live("keeps the member if a load balancer stops, and the address that the member advertises works", () =>
      Effect.gen(function* () {
        const settings = { detector: "erlang", peerExchange: false } as const
        const b = yield* start(subject, "b", { ...settings, transport: { ...make(), dial: () => Effect.never } })
        const between = yield* proxy(b.address)
        const a = yield* start(subject, "a", { ...settings, peers: [between.address] })
        yield* sees(a, "a", "b")
        const linkedAt = () => Effect.runSync(a.cluster.links)[0]?.since ?? 0
        const before = linkedAt()
        between.close()
        yield* until(() => linkedAt() > before)
        assert.isUndefined(downOf(a))
      })
    )

    it.live("dials again and keeps the member if a knock finds its port open", () =>
      Effect.gen(function* () {
        const { a, between, steps } = yield* throughProxy(true)
        between.cut()
        yield* until(() => steps.length >= 2 && Effect.runSync(a.cluster.links).length === 1)
        assert.deepStrictEqual(steps.slice(0, 2), ["accepted", "dial"])
        assert.isUndefined(downOf(a))
      })
    )

    it.live("dials without first knocking at the port if the transport's dial is replaced", () =>
      Effect.gen(function* () {
        const { a, between, steps } = yield* throughProxy(false)
        between.close()
        yield* until(() => downOf(a) !== undefined)
        assert.deepInclude(downOf(a), { reason: "closed" })
        assert.strictEqual(steps[0], "dial")
      })
    )
  })
}
