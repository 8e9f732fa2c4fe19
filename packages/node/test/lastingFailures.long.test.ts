/** Holds each discovery in a failure, and counts what its attempts leave in memory while it is still running. */
import * as Discovery from "@gc/core/Discovery"
import * as Dns from "@gc/discovery-dns"
import * as Epmd from "@gc/discovery-epmd"
import * as Gossip from "@gc/discovery-gossip"
import * as Postgres from "@gc/discovery-postgres"
import * as Redis from "@gc/discovery-redis"
import { nodeContext } from "@gc/harness/discovery"
import { dnsServer, failing } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import { survivors } from "@gc/harness/survivors"
import { until } from "@gc/harness/until"
import { Clock, Context, Duration, Effect, Layer, Option, Redacted, References, Stream } from "effect"
import { createSocket } from "node:dgram"
import { once } from "node:events"
import { createServer } from "node:net"
import { assert, describe, it, onTestFinished } from "vitest"
import { supervise } from "../../core/src/discovery/internal/supervise.ts"

const attempts = 20

/** No attempt should end by a timeout instead of its real error. */
const timeout = "1 hour"

/** Shortens the delays between attempts, but not `timeout`. */
const hurried = (clock) =>
  Object.assign(Object.create(clock), {
    sleep: (delay) => clock.sleep(Duration.toMillis(delay) <= 120_000 ? Duration.divideUnsafe(delay, 200) : delay)
  })

/** Weak references to what the attempts have made, by kind. */
const makeLedger = () => {
  const made = {}
  const note = (kind, object) => void (made[kind] ??= []).push(new WeakRef(object))
  // A spy of vitest would keep the handles in memory.
  const { handles } = globalThis[Symbol.for("@gc/core/KeepAlive")]
  handles.add = (handle) => {
    note("listen" in handle ? "servers" : "connections", handle)
    return Set.prototype.add.call(handles, handle)
  }
  onTestFinished(() => void delete handles.add)
  return { made, note }
}

const portOf = async (server) => {
  onTestFinished(() => void server.close())
  await once(server, "listening")
  return server.address().port
}

const resetting = () => portOf(createServer((socket) => socket.resetAndDestroy()).listen(0, "127.0.0.1"))

const atPort = (port, layer) => () => Layer.unwrap(Effect.map(Effect.promise(port), layer))

const redis = (port) => Redis.layer({ url: Redacted.make(`redis://127.0.0.1:${port}`), timeout })

const postgres = (port) =>
  Postgres.plugin.layer({ url: Redacted.make(`postgres://node@127.0.0.1:${port}/shop`), timeout })

// No machine has this address, which is reserved for documentation. The node only tries to listen on it.
const epmd = (port) => Epmd.layer({ hosts: ["127.0.0.1"], port, daemon: { host: "192.0.2.99" }, timeout })

const gossip = (port) => Gossip.layer({ port, multicastIf: "127.0.0.1" })

const dns = (refreshInterval) => () =>
  Layer.unwrap(
    Effect.map(dnsServer(failing(2)), ({ address }) =>
      Dns.layer({ domain: "web.test.", servers: [address], refreshInterval, patience: timeout, lookupTimeout: timeout })
    )
  )

const plugin = (kind) => (note) => {
  const reject = async (_, { signal }) => {
    const error = new Error("the API is away")
    note("rejections", error)
    note("signals", signal)
    throw error
  }
  const open = () => ({ list: reject, announce: reject, withdraw: () => {} })
  return Discovery.layerRegistry({ kind: "discovery", key: "cloud", plain: 2, options: {}, open, ...kind }, { timeout })
}

const key = Redacted.make(new Uint8Array(32))
const context = {
  ...nodeContext("a@127.0.0.1", ["tcp://127.0.0.1:1"]),
  key: () => Option.some(key),
  keys: () => [{ label: "k0", key }]
}

// A static list has no lookup that could fail. The dials of its peers can, which failedDials.test.ts of the TCP transport covers.
describe("a discovery keeps nothing of its failed attempts", () => {
  it.each([
    ["Redis refuses connections", atPort(freePort, redis), ["errors", "connections"]],
    ["Redis resets connections", atPort(resetting, redis), ["errors", "connections"]],
    ["PostgreSQL refuses connections", atPort(freePort, postgres), ["errors", "connections"]],
    ["PostgreSQL resets connections", atPort(resetting, postgres), ["errors", "connections"]],
    ["the name server fails", dns("5 seconds"), ["errors"]],
    ["the name server fails before the only lookup", dns(Infinity), ["errors"]],
    ["the address for epmd is missing", atPort(freePort, epmd), ["errors", "connections", "servers"]],
    ["the port for gossip is taken", atPort(() => portOf(createSocket("udp4").bind(0)), gossip), ["connections"]],
    ["a list plugin rejects", plugin({ announces: false }), ["errors", "rejections", "signals"]],
    ["a registry plugin rejects", plugin({}), ["errors", "rejections", "signals"]]
  ])("while %s", (_, layerOf, kinds) =>
    Effect.gen(function* () {
      const { made, note } = makeLedger()
      const source = Context.get(yield* Layer.build(layerOf(note)), Discovery.Discovery)
      yield* supervise(source, context).pipe(
        Stream.runForEach(({ error }) => Effect.sync(() => error && note("errors", error))),
        Effect.updateService(Clock.Clock, hurried),
        Effect.provideService(References.MinimumLogLevel, "Error"),
        Effect.forkScoped
      )
      for (const kind of kinds) yield* until(`${attempts} ${kind}`, () => made[kind]?.length >= attempts)
      for (const [kind, objects] of Object.entries(made)) {
        assert.isBelow(yield* Effect.promise(() => survivors(objects.slice(0, attempts))), attempts / 2, kind)
      }
    }).pipe(Effect.scoped, Effect.runPromise)
  )
})
