import { Discovery } from "@gc/core/Discovery"
import * as Observer from "@gc/core/Observer"
import * as Static from "@gc/discovery-static"
import { Child, node } from "@gc/harness/Child"
import { freePorts } from "@gc/harness/ports"
import * as Tcp from "@gc/transport-tcp"
import * as LivePage from "@gc/ui"
import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Scope from "effect/Scope"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"

/** The options of a node that runs in its own process. */
export interface NodeOptions {
  readonly name: string
  readonly port: number
  readonly cookie: string
  readonly version: string
  /** The ports of the nodes that it lists. */
  readonly peers: ReadonlyArray<number>
  /** The address on which it and its peers listen. Default: 127.0.0.1. */
  readonly host?: string
  /** The URL of a Redis server in which it finds its peers instead. */
  readonly redis?: string
  /** Default: so long that a node is only ever down because its process has exited, however slow the machine is. */
  readonly downAfter?: string
  /** The address that other nodes dial. Default: its port on 127.0.0.1. */
  readonly advertise?: string
  /** The keys that it publishes, by the names of the presences. */
  readonly presences?: Readonly<Record<string, ReadonlyArray<string>>>
  /** A job in which it participates. */
  readonly job?: string
  /** A job that fails whenever this node runs it. */
  readonly failingJob?: string
  /** Whether it handles SIGTERM itself, and only leaves at the second one. */
  readonly drains?: boolean
  /** A schedule for which it is a candidate. */
  readonly schedule?: string
  /** The address of the `@gc/node` that it runs. Default: the one in this repository. */
  readonly library: string
  /** Whether gc generates its name. */
  readonly isUnnamed?: boolean
  readonly metadata?: Readonly<Record<string, string>>
  /** The procedures that it serves and keeps calling. */
  readonly serves?: Readonly<Record<string, "answers" | "throws">>
  /** A procedure that it keeps calling without serving it. */
  readonly calls?: string
  /** A set of topics in which it overfills a subscription of its own. */
  readonly floods?: string
}

/** The options of a page whose server runs in its own process. */
interface PageOptions {
  /** The addresses that it lists. Default: those of all nodes. */
  readonly peers?: ReadonlyArray<string>
  /** The URL of a Redis server in which it finds the nodes instead. */
  readonly redis?: string
  readonly hosts?: ReadonlyArray<string>
  /** Default: a free port of 127.0.0.1. */
  readonly listen?: { readonly path: string }
}

const cookie = `hex:${"5a".repeat(32)}`

const library = new URL("../../node/src/index.ts", import.meta.url).href

const redisLibrary = new URL("../../discovery-redis/src/Redis.ts", import.meta.url).href

/** Nodes on this machine, each in its own process, and the page that shows them. */
export class Processes {
  readonly ports: ReadonlyMap<string, number>
  readonly running = new Map<string, Child>()
  readonly #servers: Array<Child> = []
  readonly #scope = Scope.makeUnsafe()
  url = ""

  private constructor(ports: ReadonlyMap<string, number>) {
    this.ports = ports
  }

  /** Serves a page that lists all of these nodes. Start them with `start`. */
  static async of(...names: ReadonlyArray<string>): Promise<Processes> {
    const free = await freePorts(names.length)
    const made = new Processes(new Map(names.map((name, index) => [name, free[index] ?? 0])))
    await Effect.runPromise(Scope.provide(made.#serve, made.#scope))
    return made
  }

  readonly #serve = Effect.gen({ self: this }, function* () {
    const sources = Static.layer([...this.ports.values()].map((port) => `tcp://127.0.0.1:${port}`))
    const services = yield* Layer.build(Layer.merge(sources, Tcp.layer()))
    const page = yield* Effect.gen(function* () {
      const observer = yield* Observer.make({ cluster: "orders", cookie })
      return yield* LivePage.make({ observer, discovery: yield* Discovery })
    }).pipe(Effect.provideContext(services))
    const server = createServer(page.handler).listen(0, "127.0.0.1")
    yield* Effect.promise(() => once(server, "listening"))
    yield* Effect.addFinalizer(() => Effect.sync(() => server.close().closeAllConnections()))
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/#${page.token}`
  })

  /** Starts a node. It lists all nodes by default. `prefix` comes before its command. */
  start(name: string, options: Partial<NodeOptions> = {}, prefix: ReadonlyArray<string> = []): void {
    const port = this.ports.get(name) ?? 0
    const given = { name, port, cookie, library, version: "2.4.0", peers: [...this.ports.values()], ...options }
    const program = node(new URL("./node.mjs", import.meta.url), JSON.stringify(given))
    this.running.set(name, new Child([...prefix, ...program], { name }))
  }

  /** Starts another page, whose server runs in its own process. */
  async servePage(
    { redis, ...options }: PageOptions = {},
    prefix: ReadonlyArray<string> = []
  ): Promise<{ readonly server: Child; readonly url: string }> {
    const peers = [...this.ports.values()].map((port) => `tcp://127.0.0.1:${port}`)
    const listen = { host: "127.0.0.1", port: 0 }
    const given = { cookie, peers, listen, redis: redis && { library: redisLibrary, url: redis }, ...options }
    const program = node(new URL("./server.mjs", import.meta.url), JSON.stringify(given))
    const server = new Child([...prefix, ...program], { name: "the page" })
    this.#servers.push(server)
    const [, path, port] = await server.matched(/serving (\S+) on (\S+)/)
    return { server, url: `http://127.0.0.1:${port}${path}` }
  }

  signal(name: string, signal: NodeJS.Signals): void {
    this.running.get(name)?.signal(signal)
  }

  /** Ends the page and its server. */
  closePage(): Promise<void> {
    return Effect.runPromise(Scope.close(this.#scope, Exit.void))
  }

  async close(): Promise<void> {
    await Promise.all([...this.running.values(), ...this.#servers].map((child) => child.kill()))
    await this.closePage()
  }
}
