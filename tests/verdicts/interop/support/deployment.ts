/** Starts real nodes on loopback, with any discovery and either transport. */
import { Cluster } from "@gc/core/Cluster"
import * as Configuration from "@gc/core/Configuration"
import { Transport } from "@gc/core/Transport"
import { Refused, TransportError } from "@gc/core/TransportError"
import { Daemon } from "@gc/discovery-epmd"
import { node } from "@gc/harness/Child"
import { a, dnsServer, srv, zone } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import { postgres } from "@gc/harness/postgres"
import { redis } from "@gc/harness/redis"
import { folder, start } from "@gc/harness/start"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { read } from "./tools.ts"
import { until } from "./until.ts"

export const discoveries = ["static", "dns", "gossip", "epmd", "postgres", "redis"] as const
export const transports = ["tcp", "ws"] as const

export const cookieOf = (byte: string): string => `hex:${byte.repeat(32)}`

const port = Effect.promise(freePort)

export const program = new URL("../../../../packages/cli/src/bin.ts", import.meta.url)

const makeCertificates = Effect.map(folder, (cwd) => {
  const create = (name: string, more: string): void => {
    const args = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem ${more}`
    execFileSync("openssl", args.trim().split(" "), { cwd, stdio: "pipe" })
  }
  const issue = (name: string, names: string) => {
    create(name, `-CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=${names}`)
    return { certFile: join(cwd, `${name}.pem`), keyFile: join(cwd, `${name}.key`), caFile: join(cwd, "ca.pem") }
  }
  create("ca", "")
  return { exact: issue("exact", "IP:127.0.0.1"), wildcard: issue("star", "DNS:*.web.localhost") }
})

/** Starts what all rows share. */
export const startServers = Effect.gen(function* () {
  const urls = { postgres: (yield* postgres({ max_connections: "400" })).url, redis: (yield* redis()).url }
  return { urls, certificates: yield* makeCertificates }
})

export type Servers = Effect.Success<typeof startServers>

/** How a node differs from a sound one. */
export interface Deviation {
  readonly settings?: object
  readonly transport?: object
  /** The port that the node advertises, and that discovery lists. */
  readonly advertisedPort?: number
  /** Whether the static list leaves the node out, as it does with all but its seeds. */
  readonly isUnlisted?: boolean
  /** How long a registry lists the node after a crash. */
  readonly lease?: string
}

/** A node that is about to run, with the port at which others look for it. */
export interface Planned {
  readonly name: string
  readonly port: number
  readonly settings: () => object
  /** A port at which the dials of this node are refused, as by a firewall. */
  readonly blockedPort?: number
}

const withFirewall = (
  configuration: Configuration.Configuration,
  blocked: number | undefined
): Configuration.Configuration => {
  if (blocked === undefined) return configuration
  const refusal = new TransportError({
    transport: "firewall",
    address: `127.0.0.1:${blocked}`,
    reason: new Refused({})
  })
  const firewall = Layer.effect(
    Transport,
    Transport.useSync((inner) =>
      Transport.of({
        ...inner,
        dial: (address, security) => (address.port === blocked ? Effect.fail(refusal) : inner.dial(address, security))
      })
    )
  )
  const transports = configuration.transports.map((each) => ({ ...each, layer: Layer.provide(firewall, each.layer) }))
  return { ...configuration, transports }
}

let deployments = 0

export const makeDeployment = Effect.fnUntraced(function* (
  servers: Servers,
  discovery: (typeof discoveries)[number],
  transport: (typeof transports)[number],
  lifetime: string
) {
  const cluster = `shop-${++deployments}`
  /** The ports in the static list or in DNS, for each cluster. */
  const listed = new Map<number, string>()
  const portsOf = (name: string) => [...listed].flatMap(([each, owner]) => (owner === name ? [each] : []))
  const shared = yield* port
  const dns = yield* dnsServer((query) => {
    const records = [...listed].map(([each, owner]) => srv(`${owner}.test`, "host.test", each))
    return zone([...records, a("host.test", "127.0.0.1")], { addsTargets: true })(query)
  })
  if (discovery === "epmd") yield* Daemon.serve({ host: "127.0.0.1", port: shared })

  const discoveryOf = (name: string, lease = "5 minutes"): object =>
    ({
      static: { nodes: portsOf(name).map((each) => `127.0.0.1:${each}`) },
      dns: { domain: `${name}.test.`, type: "SRV", hostType: "ip", servers: [dns.address] },
      gossip: { port: shared, multicastIf: "127.0.0.1", multicastTtl: 0, interval: "500 millis", lifetime },
      epmd: { port: shared, hosts: ["127.0.0.1"], daemon: false },
      postgres: { url: servers.urls.postgres, lease },
      redis: { url: servers.urls.redis, lease }
    })[discovery]

  /** Reserves a port for a node, and lists it. A static list only has the nodes that are planned before its reader starts. */
  const plan = Effect.fnUntraced(function* (base: string, deviation: Deviation = {}) {
    const { advertisedPort, isUnlisted = false, lease } = deviation
    const own = yield* port
    const identity = { cluster, node: `${base}@127.0.0.1`, ...deviation.settings }
    if (discovery !== "static" || !isUnlisted) listed.set(advertisedPort ?? own, identity.cluster)
    const advertise = advertisedPort && { advertise: `127.0.0.1:${advertisedPort}` }
    const settings = (): object => ({
      cookie: cookieOf("5a"),
      // On a busy machine, the default detector would suspect sound nodes.
      detector: "wan",
      transport: { [transport]: { host: "127.0.0.1", port: own, ...advertise, ...deviation.transport } },
      discovery: { [discovery]: discoveryOf(identity.cluster, lease) },
      ...identity
    })
    return { name: identity.node, port: advertisedPort ?? own, settings } satisfies Planned
  })

  /** Runs a node in this process, and collects its log. */
  const run = Effect.fnUntraced(function* (planned: Planned) {
    const configuration = withFirewall(yield* read(planned.settings()), planned.blockedPort)
    const scope = yield* Scope.fork(yield* Effect.scope)
    const log: Array<string> = []
    const logger = Logger.map(Logger.formatLogFmt, (line) => void log.push(line))
    const built = yield* Layer.buildWithScope(Configuration.layer(configuration), scope).pipe(
      Effect.provideService(Logger.CurrentLoggers, new Set([logger])),
      Effect.provideService(References.MinimumLogLevel, "Info")
    )
    const stop = Effect.map(Scope.close(scope, Exit.void), () => void listed.delete(planned.port))
    return { ...planned, cluster: Context.get(built, Cluster), stop, log }
  })

  /** Runs a node in a process of its own, which can be paused or killed. */
  const spawn = Effect.fnUntraced(function* (planned: Planned) {
    const path = join(yield* folder, "gc.json")
    writeFileSync(path, JSON.stringify(planned.settings()), { mode: 0o600 })
    const { child } = yield* start(node(program, "start", "--config", path))
    const crash = Effect.promise(() => child.kill()).pipe(Effect.map(() => void listed.delete(planned.port)))
    return { pause: Effect.sync(() => child.signal("SIGSTOP")), crash }
  })

  return { plan, run, spawn, certificates: servers.certificates, discovery }
})

export type Deployment = Effect.Success<ReturnType<typeof makeDeployment>>
export type Running = Effect.Success<ReturnType<Deployment["run"]>>

export const namesOf = (nodes: ReadonlyArray<{ readonly name: string }>): string =>
  nodes
    .map(({ name }) => name)
    .toSorted()
    .join()

/** Waits until each of these nodes has exactly the expected members. */
export const formed = (nodes: ReadonlyArray<Running>, expected: ReadonlyArray<Planned> = nodes): Effect.Effect<void> =>
  Effect.forEach(
    nodes,
    ({ cluster, name }) =>
      until(`${name} sees ${namesOf(expected)}`, () =>
        Effect.map(cluster.members, (all) => namesOf(all) === namesOf(expected))
      ),
    { discard: true }
  )
