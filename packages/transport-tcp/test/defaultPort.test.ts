import { assert, describe, it } from "@effect/vitest"
import * as Cluster from "@gc/core/Cluster"
import * as Discovery from "@gc/core/Discovery"
import { defaultPort } from "@gc/core/NameResolver"
import type { StreamOptions } from "@gc/core/StreamOptions"
import * as StreamTransport from "@gc/core/StreamTransport"
import { Transport } from "@gc/core/Transport"
import * as Sockets from "@gc/core/unstable/Sockets"
import * as Effect from "effect/Effect"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Stream from "effect/Stream"
import * as net from "node:net"

const host = "127.0.0.1"

const looks = () => Stream.succeed(Discovery.peers([]))
const silent = (name: string) => Discovery.make({ name, looks })
const announcing = Discovery.make({ name: "own", announces: true, looks })
const registry = Discovery.registry({
  name: "etcd",
  open: () =>
    Effect.succeed({ announce: () => Effect.void, withdraw: () => Effect.void, list: () => Effect.succeed([]) })
})

/**
 * Starts a node for which the default port is redirected to one that is already in use. Returns the
 * node's port or its error, and its log.
 */
const start = Effect.fnUntraced(function* (parts: ReadonlyArray<Discovery.Source>, options: StreamOptions = {}) {
  const other = net.createServer()
  yield* Effect.addFinalizer(() => Effect.sync(() => other.close()))
  const taken = yield* Effect.orDie(Sockets.bind(other, host, 0))
  const transport = StreamTransport.make({
    name: "tcp",
    plain: "tcp",
    bind: (server: net.Server, at, port) => Sockets.bind(server, at, port === defaultPort ? taken : port),
    makers: { serve: (given) => net.createServer(given), connect: (given) => net.connect(given) }
  })({ host, ...options })
  const lines: Array<string> = []
  const logger = Logger.make(({ logLevel, message }) => void lines.push(`${logLevel}: ${String(message)}`))
  const outcome = yield* Cluster.make({ cluster: "ports", cookie: `hex:${"5a".repeat(32)}`, security: "plain" }).pipe(
    Effect.provideService(Transport, transport),
    Effect.provideService(Discovery.Discovery, Discovery.merge(...parts)),
    Effect.provide(Logger.layer([logger])),
    Effect.provideService(References.MinimumLogLevel, "Info"),
    Effect.match({ onSuccess: ({ self }) => self.addresses[0]?.port, onFailure: ({ message }) => message })
  )
  return { outcome, taken, lines: lines.filter((line) => line.includes("default port")) }
})

describe("a node whose default port is taken", () => {
  it.live.each([
    { what: "a source that announces it", sources: [announcing] },
    { what: "a registry", sources: [registry] },
    { what: "two sources of the same name", sources: [announcing, announcing] },
    { what: "a filtered source", sources: [Discovery.filter(announcing, () => true)] },
    { what: "a source with a fallback", sources: [Discovery.orElse(announcing, silent("static"))] }
  ])("advertises a free port if it uses $what", ({ sources }) =>
    Effect.gen(function* () {
      const { lines, outcome, taken } = yield* start(sources)
      assert.notInclude([0, taken, defaultPort], outcome)
      assert.lengthOf(lines, 1)
      assert.include(lines[0], `Info: the default port 4370 is taken, so this node listens on port ${outcome} instead`)
    })
  )

  it.live("warns if another of its discoveries expects the default port", () =>
    Effect.gen(function* () {
      const { lines, outcome } = yield* start([announcing, silent("dns")])
      assert.isNumber(outcome)
      assert.match(lines.join(), /^Warn: .* as the dns discovery may, will not find it there/)
    })
  )

  it.live.each([
    { why: "has no discovery", sources: [], options: {} },
    {
      why: "does not announce its port",
      sources: [silent("redis"), Discovery.orElse(silent("dns"), announcing)],
      options: {}
    },
    { why: "was given that port", sources: [announcing], options: { port: defaultPort } },
    { why: "advertises a fixed port", sources: [announcing], options: { advertise: "127.0.0.1:4370" } }
  ])("fails if it $why", ({ options, sources }) =>
    Effect.gen(function* () {
      assert.include(String((yield* start(sources, options)).outcome), "already listening on the port")
    })
  )
})
