/**
 * A working set-up of three machines, for the table of mistakes. The machines are 127.0.0.1 to 127.0.0.3, and their
 * nodes all use the same port. Everything else has its default, including the timers.
 */
import { Cluster } from "@gc/core/Cluster"
import * as Configuration from "@gc/core/Configuration"
import { Daemon } from "@gc/discovery-epmd"
import { node } from "@gc/harness/Child"
import { a, dnsServer, srv, zone } from "@gc/harness/dnsServer"
import { freePort } from "@gc/harness/ports"
import { folder, start as startProcess } from "@gc/harness/start"
import * as Node from "@gc/node"
import * as Context from "effect/Context"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Logger from "effect/Logger"
import * as References from "effect/References"
import * as Scope from "effect/Scope"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { cookieOf, type discoveries, program, type Servers, type transports } from "./deployment.ts"
import { read } from "./tools.ts"

export interface Kind {
  readonly discovery: (typeof discoveries)[number]
  readonly transport: (typeof transports)[number]
  readonly api: "@gc/node" | "Effect"
}

/** How the settings of a node differ from working ones. `transport` and `discovery` have the options of the site's kind. */
export interface Change {
  readonly settings?: object
  readonly transport?: object
  readonly discovery?: object
}

export interface Started {
  readonly settings: object
  /** Its warnings and errors, without the fields that name the node itself. */
  readonly warnings: ReadonlyArray<string>
  readonly members: Effect.Effect<number>
  readonly stop: Effect.Effect<void>
}

export const machines = [1, 2, 3] as const

const taken = new Set<number>()

/** The table needs more ports than the harness keeps reserved, and some of them stay unbound. */
const newPort = Effect.promise(async () => {
  for (;;) {
    const port = await freePort()
    if (taken.size < taken.add(port).size) return port
  }
})

const withoutOwnFields = (line: string): string => line.replaceAll(/\b(cluster|node)=\S+ ?/g, "")

const startWithEffect = Effect.fnUntraced(function* (settings: object, warnings: Array<string>) {
  const scope = yield* Scope.fork(yield* Effect.scope)
  const logger = Logger.map(Logger.formatLogFmt, (line) => void warnings.push(withoutOwnFields(line)))
  const built = yield* Layer.buildWithScope(Configuration.layer(yield* read(settings)), scope).pipe(
    Effect.provideService(Logger.CurrentLoggers, new Set([logger])),
    Effect.provideService(References.MinimumLogLevel, "Warn")
  )
  const members = Effect.map(Context.get(built, Cluster).members, ({ length }) => length)
  return { members, stop: Scope.close(scope, Exit.void) }
})

const startWithNode = Effect.fnUntraced(function* (settings: object, warnings: Array<string>) {
  const log = ({ level, message }: { level: string; message: string }) =>
    void ((level === "warn" || level === "error") && warnings.push(withoutOwnFields(message)))
  const joining = Effect.tryPromise({
    try: () => Node.join(settings as Node.Configuration, { signals: false, log }),
    catch: (error) => error
  })
  const cluster = yield* Effect.acquireRelease(joining, (each) => Effect.promise(() => each.leave()))
  return { members: Effect.sync(() => cluster.members.length), stop: Effect.promise(() => cluster.leave()) }
})

let sites = 0

export const makeSite = Effect.fnUntraced(function* ({ urls }: Servers, { api, discovery, transport }: Kind) {
  const cluster = `site-${++sites}`
  const [port, shared, unused] = [yield* newPort, yield* newPort, yield* newPort]
  /** The machines that DNS lists. */
  const listed = new Set<number>()
  const records = () =>
    [...listed].flatMap((each) => [a("web.test", `127.0.0.${each}`), srv("_gc._tcp.web.test", "web.test", port)])
  const dns = discovery === "dns" ? yield* dnsServer((query) => zone(records())(query)) : undefined
  if (discovery === "epmd") yield* Daemon.serve({ host: "127.0.0.1", port: shared })
  const addressOf = (machine: number) => `127.0.0.${machine}:${port}`
  const nameOf = (machine: number) => `web-${machine}@127.0.0.${machine}`
  const options = {
    static: { nodes: machines.map(addressOf) },
    dns: { domain: "web.test.", port, servers: [dns?.address] },
    gossip: { port: shared, multicastIf: "127.0.0.1", multicastTtl: 0, interval: "1 second" },
    epmd: { port: shared, daemon: false },
    postgres: { url: urls.postgres },
    redis: { url: urls.redis }
  }[discovery]

  const settingsOf = (machine: number, change: Change = {}): object => ({
    cluster,
    node: nameOf(machine),
    cookie: cookieOf("5a"),
    // On a busy machine, the default detector would suspect sound nodes.
    detector: "wan",
    transport: { [transport]: { host: `127.0.0.${machine}`, port, ...change.transport } },
    discovery: { [discovery]: { ...options, ...change.discovery } },
    ...change.settings
  })

  /** Every node that has run in this process. */
  const nodes: Array<Started> = []

  const start = Effect.fnUntraced(function* (machine: number, change?: Change, isListed = true) {
    if (isListed) listed.add(machine)
    const [settings, warnings] = [settingsOf(machine, change), new Array<string>()]
    const { members, stop } = yield* (api === "Effect" ? startWithEffect : startWithNode)(settings, warnings)
    const started: Started = { settings, warnings, members, stop: Effect.map(stop, () => void listed.delete(machine)) }
    nodes.push(started)
    return started
  })

  /** Runs a node in a process of its own, and returns an effect that kills it. */
  const spawn = Effect.fnUntraced(function* (machine: number, change?: Change) {
    listed.add(machine)
    const path = join(yield* folder, "gc.json")
    writeFileSync(path, JSON.stringify(settingsOf(machine, change)), { mode: 0o600 })
    const { child } = yield* startProcess(node(program, "start", "--config", path))
    return Effect.promise(() => child.kill())
  })

  return {
    cluster,
    discovery,
    transport,
    urls,
    port,
    shared,
    unused,
    dns,
    listed,
    nodes,
    addressOf,
    nameOf,
    start,
    spawn
  }
})

export type Site = Effect.Success<ReturnType<typeof makeSite>>
