import { assert, describe, it } from "@effect/vitest"
import * as Address from "@gc/core/Address"
import * as Peer from "@gc/core/Peer"
import type { Knock } from "@gc/core/Transport"
import { hostLookup } from "@gc/core/unstable/Machine"
import { start } from "@gc/transport-tests/clusterNodes"
import { until } from "@gc/transport-tests/support"
import * as Effect from "effect/Effect"
import dns from "node:dns"
import { once } from "node:events"
import * as net from "node:net"
import { beforeEach } from "vitest"
import * as Tcp from "../src/index.ts"
import { tcp } from "./transportUnderTest.ts"

/** The system's resolver is silent about `dead.test`. It gives other names 127.0.0.1, or the error `code` once that is set. */
const resolver = { code: "", timeOut: () => {} }
const realLookup = dns.lookup
Reflect.set(dns, "lookup", (host: string, options: dns.LookupOptions, answer: (...result: Array<unknown>) => void) => {
  const fail = (code: string) => answer(Object.assign(new Error(code), { code }))
  if (net.isIP(host) !== 0) realLookup(host, options, answer)
  else if (host === "dead.test") resolver.timeOut = () => fail("EAI_AGAIN")
  else if (resolver.code === "") answer(null, [{ address: "127.0.0.1", family: 4 }])
  else fail(resolver.code)
})

beforeEach(() => {
  resolver.code = ""
  resolver.timeOut()
})

const local = { host: "127.0.0.1", port: 0 }
const settings = { detector: "erlang", peerExchange: false } as const

/** Starts a proxy. `cut` ends its connections, and `close` its listener, too. */
const proxyTo = Effect.fnUntraced(function* (target: { port: number }) {
  const sockets = new Set<net.Socket>()
  const server = net.createServer((near) => {
    const far = net.connect(target.port, local.host)
    for (const socket of [near, far]) sockets.add(socket.on("error", () => {}))
    near.pipe(far).pipe(near)
  })
  const cut = () => sockets.forEach((socket) => socket.destroy())
  const close = () => {
    server.close()
    cut()
  }
  yield* Effect.addFinalizer(() => Effect.sync(close))
  yield* Effect.promise(() => once(server.listen(local), "listening"))
  return { port: (server.address() as net.AddressInfo).port, cut, close }
})

/**
 * Connects `a` through a proxy to `b`, which never dials. With `isOwn`, the proxy's address is the one that `b` advertises. Otherwise,
 * the proxy is a load balancer.
 */
const pair = Effect.fnUntraced(function* (host: string, isOwn: boolean, knock?: Knock) {
  const target = { port: 0 }
  const proxy = yield* proxyTo(target)
  const b = yield* start(tcp, "b", {
    ...settings,
    transport: { ...Tcp.make({ ...local, advertise: host }), dial: () => Effect.never }
  })
  target.port = b.address.port
  const inner = Tcp.make(local)
  let ended = 0
  const dial: typeof inner.dial = (address, security) =>
    Effect.andThen(
      Effect.addFinalizer(() => Effect.sync(() => (ended += address.port === b.address.port ? 1 : 0))),
      inner.dial(isOwn ? { ...address, port: proxy.port } : address, security)
    )
  const transport = { ...inner, dial: Object.assign(dial, knock && { knock }) }
  const a = yield* start(tcp, "a", { ...settings, transport })
  yield* a.cluster.connect(Peer.fromAddress(isOwn ? b.address : { ...b.address, ...local, port: proxy.port }))
  yield* until(() => Effect.runSync(b.cluster.links).length === 1)
  const has = (tag: string) => a.events.some((event) => event._tag === tag)
  const isKept = Effect.map(
    until(() => has("Down") || (has("Suspected") && ended > (isOwn ? 2 : 1))),
    () => !has("Down")
  )
  return { a, b, has, isKept, proxy, target }
})

describe("a dial that times out while its name is being looked up", () => {
  it.live("is blamed on DNS, by the node and by diagnose", () =>
    Effect.gen(function* () {
      const { cluster } = yield* start(tcp, "a", { transport: Tcp.make({ ...local, connectTimeout: "100 millis" }) })
      const peer = Peer.fromAddress(Address.make("tcp", "dead.test", 4370))
      assert.include((yield* Effect.flip(cluster.connect(peer))).message, "DNS")
      assert.strictEqual((yield* cluster.diagnose(peer)).steps.at(-1)?.reason, "host_unknown")
    })
  )
})

describe("the diagnosis of a paused peer", () => {
  it.live("leaves no unencrypted probe in its backlog, about which it would warn when it resumes", () =>
    Effect.gen(function* () {
      const sockets: Array<net.Socket> = []
      const paused = net.createServer((socket) => sockets.push(socket.on("error", () => {})))
      yield* Effect.addFinalizer(() =>
        Effect.sync(() => {
          paused.close()
          for (const socket of sockets) socket.destroy()
        })
      )
      yield* Effect.promise(() => once(paused.listen(local), "listening"))
      const { cluster } = yield* start(tcp, "a", { transport: Tcp.make({ ...local, connectTimeout: "2 seconds" }) })
      const address = Address.make("tcp", local.host, (paused.address() as net.AddressInfo).port)
      const { steps } = yield* cluster.diagnose(Peer.fromAddress(address))
      assert.deepStrictEqual([steps.at(-1)?.reason, sockets.length], ["hangs", 1])
    })
  )
})

describe("a member whose link is lost", () => {
  it.live("is down if a fresh address of its name refuses", () =>
    Effect.gen(function* () {
      const { isKept, proxy } = yield* pair("b.test", true)
      proxy.close()
      assert.isFalse(yield* isKept)
    })
  )

  it.live.each(["refuses", "leads to another node"])("is kept if a remembered address of its name %s", (fault) =>
    Effect.gen(function* () {
      const { isKept, proxy, target } = yield* pair("b.test", true)
      target.port = (yield* start(tcp, "c", settings)).address.port
      const before = resolver.timeOut
      hostLookup(1_000).lookup("dead.test", {}, () => {})
      yield* until(() => resolver.timeOut !== before)
      if (fault === "refuses") proxy.close()
      else proxy.cut()
      assert.isTrue(yield* isKept)
    })
  )

  it.live.each([
    { code: "ENOTFOUND", verdict: "down" },
    { code: "EAI_AGAIN", verdict: "kept" }
  ])("is $verdict if its load balancer refuses, and the lookup of its name ends in $code", ({ code, verdict }) =>
    Effect.gen(function* () {
      const { isKept, proxy } = yield* pair("b.test", false)
      resolver.code = code
      proxy.close()
      assert.strictEqual(yield* isKept, verdict === "kept")
    })
  )

  it.live("gets a second knock if its load balancer refuses, and the first knock at its own address is lost", () =>
    Effect.gen(function* () {
      const own = { port: 0, knocks: 0 }
      const { a, b, has, proxy } = yield* pair(local.host, false, ({ port }, _, onResult) => {
        const result = port === own.port ? (++own.knocks === 1 ? "unanswered" : "accepted") : "refused"
        const timer = setTimeout(onResult, 0, result)
        return () => clearTimeout(timer)
      })
      own.port = b.address.port
      const linkedAt = () => Effect.runSync(a.cluster.links)[0]?.since ?? 0
      const before = linkedAt()
      proxy.close()
      yield* until(() => linkedAt() > before)
      assert.deepStrictEqual([own.knocks, has("Down")], [2, false])
    })
  )
})
