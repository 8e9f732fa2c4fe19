/** Real nodes, socket.io servers and clients on loopback, which record what happens to them for the judge. */
import { freePort } from "@gc/harness/ports"
import { eventually } from "@gc/harness/until"
import { type Cluster, join } from "@gc/node"
import type { createAdapter } from "@gc/socket.io-adapter"
import { once } from "node:events"
import { createServer, type Server as HttpServer } from "node:http"
import type { AddressInfo } from "node:net"
import { setTimeout as sleep } from "node:timers/promises"
import type { Namespace, Server, Socket } from "socket.io"
import { io as connect, type Socket as ClientSocket } from "socket.io-client"
import { randomOf } from "../support/random.ts"
import {
  bytesOf,
  clock,
  dynamicNamespaces,
  makeCall,
  namespaces,
  type Payload,
  requestsTimeout,
  rooms
} from "./calls.ts"
import { type Call, isSteady, type Receiver } from "./judge.ts"
import { startProxy, type Wire } from "./proxy.ts"

export interface Libraries {
  readonly Server: typeof Server
  /** Without it, there is one server with socket.io's default adapter. */
  readonly createAdapter?: typeof createAdapter
  /** Loads the adapter again for a script, so that it shares no counter with its previous run. */
  readonly loadCopy?: () => Promise<Pick<Libraries, "createAdapter">>
}

export interface Node {
  readonly cluster: Cluster
  readonly proxy: Awaited<ReturnType<typeof startProxy>>
  /** Whether `join()` took so long that a first dial may have timed out, after which it no longer waits for that peer. */
  readonly hasJoinedSlowly: boolean
  /** The gaps that `watchStalls` has seen, with the other node's instance and the time by `clock`. */
  readonly stalls: Array<{ readonly instance: string; readonly ticks: number }>
  leftAt: number
}

/**
 * If two nodes dial each other at once, one link replaces the other, which is then read for a second. This notes the gaps for
 * which that second has run out just after the nodes met, because the event loop hardly turned.
 */
const watchStalls = ({ cluster, stalls }: Node) => {
  const meetings = new Map<string, { readonly time: number; readonly ticks: number }>()
  cluster.on("up", ({ instance }) => meetings.set(instance, { time: performance.now(), ticks: clock.ticks }))
  cluster.on("missed", ({ instance }) => {
    const met = meetings.get(instance)
    if (met !== undefined && performance.now() - met.time >= 1_000 && clock.ticks - met.ticks < 50)
      stalls.push({ instance, ticks: clock.ticks })
  })
}

/** A fault of the network in this step. */
interface Trouble {
  readonly kind: "crash" | "reset" | "short pause" | "long pause"
  /** The two ends of a link, or one node for all of its links. */
  readonly nodes: ReadonlyArray<Node>
  isOver?: boolean
}

/** A socket.io server. */
export interface Host {
  readonly name: string
  readonly node: Node
  readonly io: Server
  readonly http: HttpServer | undefined
  /** Whether it may not have met all nodes and exchanged a message with each. */
  isNew: boolean
  readonly isSecond: boolean
  isOpen: boolean
  /** The `fetchSockets` calls that `io.close()` has to wait for. */
  readonly lastFetches: Array<Call>
}

export interface Client extends Receiver {
  readonly host: Host
  readonly socket: ClientSocket
}

interface Login {
  readonly socket: ClientSocket
  readonly heard: Array<number>
  readonly rooms: Array<string>
  readonly middleware: (() => Promise<void>) | undefined
}

export class Fixture {
  readonly libraries: Libraries
  readonly random: () => number
  readonly settings: { readonly delay: number; readonly cleansUp: boolean; readonly listsAll: boolean }
  readonly nodes: Array<Node> = []
  readonly hosts: Array<Host> = []
  readonly clients: Array<Client> = []
  readonly listeners: Array<Receiver> = []
  readonly calls: Array<Call> = []
  readonly faults: Array<string> = []
  /** The requests and handlers that the step has to wait for. */
  readonly pending: Array<Promise<unknown>> = []
  /** The clients that no event may remove. */
  readonly anchors = new Set<Client>()
  /** Handlers make no calls while the fixture is set up or ended. */
  makesCalls = false
  /** Resolves once the step's event is over. */
  event: Promise<unknown> = Promise.resolve()
  trouble: Trouble | undefined
  readonly #logins: Array<Login> = []
  readonly #wires: Array<Wire> = []
  readonly #name = `situation-${crypto.randomUUID().slice(0, 8)}`
  #time = 0

  constructor(seed: number, libraries: Libraries) {
    this.libraries = libraries
    this.random = randomOf(seed)
    this.settings = { delay: this.pick([0, 0, 3, 15]), cleansUp: this.chance(0.7), listsAll: this.chance(0.5) }
  }

  now = () => ++this.#time
  chance = (probability: number) => this.random() < probability
  pick = <A>(from: ReadonlyArray<A>) => from[Math.floor(this.random() * from.length)] as A

  get running() {
    return this.hosts.filter(({ http, isOpen, node }) => isOpen && http !== undefined && node.leftAt === Infinity)
  }

  /** The connected clients that may be removed. */
  get removable() {
    return this.clients.filter((each) => isSteady(each) && !this.anchors.has(each))
  }

  get #members() {
    return this.nodes.filter(({ leftAt }) => leftAt === Infinity)
  }

  async join(name = `web-${this.nodes.length}@127.0.0.1`): Promise<Node> {
    const port = await freePort()
    const proxy = await startProxy(port, this.settings.delay, this.#wires)
    const listed = this.#members.slice(0, this.settings.listsAll ? undefined : 1)
    const startedAt = performance.now()
    const cluster = await join(
      {
        cluster: this.#name,
        node: name,
        cookie: `hex:${"5a".repeat(32)}`,
        detector: "wan",
        transport: { tcp: { host: "127.0.0.1", port, advertise: proxy.address } },
        discovery: { static: { nodes: listed.map((each) => each.proxy.address) } }
      },
      { environment: false, signals: false, settle: "20 seconds", log: () => {} }
    )
    const node = {
      cluster,
      proxy,
      stalls: [],
      hasJoinedSlowly: performance.now() - startedAt >= 5_000,
      leftAt: Infinity
    }
    this.nodes.push(node)
    return node
  }

  serve(node: Node, hasPort = true, createAdapter = this.libraries.createAdapter): Host {
    const { Server } = this.libraries
    const http = hasPort ? createServer().listen(0, "127.0.0.1") : undefined
    const options = {
      cleanupEmptyChildNamespaces: this.settings.cleansUp,
      ...(createAdapter && { adapter: createAdapter(node.cluster, { requestsTimeout }) })
    }
    const io = http === undefined ? new Server(options) : new Server(http, options)
    const name = `server ${this.hosts.length} (${node.cluster.self.name})`
    const isSecond = this.hosts.some((each) => each.node === node)
    const host: Host = { name, node, io, http, isNew: true, isSecond, isOpen: true, lastFetches: [] }
    this.hosts.push(host)
    if (!isSecond) watchStalls(node)
    if (!hasPort) return host
    for (const namespace of namespaces) {
      // A dynamic namespace only has to hear `serverSideEmit` while it has a client, which `#onConnection` records.
      const cameAt = dynamicNamespaces.includes(namespace) ? Infinity : this.now()
      this.listeners.push({
        id: name,
        server: name,
        namespace,
        rooms: [],
        cameAt,
        goneAt: Infinity,
        applied: [],
        heard: []
      })
    }
    this.#handle(host, io.of("/"))
    io.on("new_namespace", (namespace) => this.#handle(host, namespace))
    io.of("/fixed")
    io.of(/^\/doc-\d$/)
    return host
  }

  #handle(host: Host, namespace: Namespace) {
    const listener = this.listeners.find(
      (each) => each.server === host.name && each.namespace === namespace.name
    ) as Receiver
    const loginOf = ({ handshake }: Socket) => this.#logins[handshake.auth["login"] as number] as Login
    namespace.use((socket, decide) => {
      if (this.chance(0.5)) void socket.join("lobby")
      decide()
    })
    namespace.use((socket, decide) => void Promise.resolve(loginOf(socket).middleware?.()).then(() => decide(), decide))
    namespace.on("connection", (socket) => this.#onConnection(host, socket, loginOf(socket), listener))
    namespace.on("event", (payload: Payload, reply?: (value: unknown) => void) => {
      this.#onEvent(host.name, listener.applied, payload, reply)
      const cause = this.calls[payload.number]
      if (payload.wantsReaction) makeCall(this, host, "in reaction", { cause })
    })
  }

  #onEvent(
    id: string,
    numbers: Array<number>,
    { bytes, number, replyTime }: Payload,
    reply?: (value: unknown) => void
  ) {
    if (bytes === undefined || bytesOf(number).equals(bytes)) numbers.push(number)
    else this.faults.push(`call ${number} reached ${id} with other bytes`)
    if (replyTime === "now") return reply?.({ id, number })
    // A slow event must not hold the reply back until the request times out.
    const due =
      replyTime === "late" ? sleep(requestsTimeout + 100) : Promise.race([this.event, sleep(requestsTimeout / 2)])
    void due.then(() => reply?.({ id, number }))
  }

  #onConnection(host: Host, socket: Socket, login: Login, listener: Receiver) {
    const { id, nsp: namespace } = socket
    void socket.join(login.rooms)
    const client: Client = {
      ...login,
      id,
      host,
      server: host.name,
      namespace: namespace.name,
      rooms: [id, ...login.rooms],
      cameAt: this.now(),
      goneAt: Infinity,
      applied: []
    }
    this.clients.push(client)
    listener.cameAt = Math.min(listener.cameAt, client.cameAt)
    socket.onAnyOutgoing((_, { number }: Payload) => client.applied.push(number))
    for (const method of ["join", "leave"] as const) {
      const original = socket[method].bind(socket)
      socket[method] = (room: string | Array<string>) => (
        client.applied.push(Number(String(room))),
        original(String(room))
      )
    }
    const onHandler = (place: string) => {
      const call = this.chance(0.5) ? makeCall(this, host, `in ${place}`, { socket }) : undefined
      if (call?.method === "fetchSockets" && !host.isOpen) host.lastFetches.push(call)
      if (!this.makesCalls || this.chance(0.5)) return
      const awaited = this.chance(0.5) ? this.event : sleep(this.pick([0, 10]))
      this.pending.push(awaited.then(() => makeCall(this, host, `after an await in ${place}`, { socket })))
    }
    socket.on("disconnecting", () => onHandler("disconnecting"))
    socket.on("disconnect", (reason) => {
      client.goneAt = this.now()
      const hasOthers = this.clients.some(
        (each) => each.host === host && each.namespace === client.namespace && each.goneAt === Infinity
      )
      if (!hasOthers && dynamicNamespaces.includes(client.namespace)) listener.cameAt = Infinity
      const isWanted = this.calls.some(({ matches, method }) => method === "disconnectSockets" && matches(client))
      if (reason === "server namespace disconnect" && !isWanted) this.faults.push(`${id} was wrongly disconnected`)
      onHandler("disconnect")
    })
    onHandler("connection")
  }

  /** Connects a client, and waits until its server has accepted or rejected it. */
  async connect(host: Host, namespace = this.pick(namespaces), middleware?: Login["middleware"]) {
    const http = host.http as HttpServer
    if (!http.listening) await once(http, "listening")
    const socket = connect(`http://127.0.0.1:${(http.address() as AddressInfo).port}${namespace}`, {
      transports: [this.pick(["websocket", "polling"])],
      forceNew: true,
      reconnection: false,
      auth: { login: this.#logins.length }
    })
    const heard: Array<number> = []
    this.#logins.push({ socket, heard, rooms: rooms.filter(() => this.chance(0.5)), middleware })
    socket.on("event", (payload: Payload, reply?: (value: unknown) => void) => {
      this.#onEvent(this.clients.find((each) => each.socket === socket)?.id ?? "", heard, payload, reply)
    })
    await new Promise<void>((resolve, reject) => {
      socket.on("connect", resolve).on("connect_error", (error) => (middleware ? resolve() : reject(error)))
    })
  }

  async disconnect(client: Client) {
    client.socket.disconnect()
    await eventually("a client has gone", () => client.goneAt < Infinity)
  }

  async close(host: Host) {
    host.isOpen = false
    for (const each of this.listeners) if (each.server === host.name) each.goneAt = this.now()
    // The guide does the same after 3 seconds.
    const timer = setInterval(() => host.http?.closeAllConnections(), 50)
    await new Promise((resolve) => void host.io.close(resolve))
    clearInterval(timer)
    // socket.io 4.6 keeps some polling clients for another 30 seconds, although their connections have closed.
    for (const each of this.clients) if (each.host === host) each.cameAt = Infinity
    for (const { description, result } of host.lastFetches) {
      if (result === undefined) this.faults.push(`${description} had no result when io.close() finished`)
    }
  }

  async leave(node: Node) {
    node.leftAt = Math.min(node.leftAt, this.now())
    await node.cluster.leave()
    node.proxy.close()
  }

  /** Finds the links of a node, or the one to `other`. They are encrypted, so it sends a large message and looks where that passes. */
  async wiresOf({ cluster }: Node, other?: Node) {
    const size = 50_000
    const [channel, marker] = [cluster.bytes("marker"), new Uint8Array(size)]
    for (const wire of this.#wires) wire.bytes = 0
    const { length } = other ? [await channel.send(other.cluster.self.name, marker)] : await channel.broadcast(marker)
    const marked = () => this.#wires.filter(({ bytes }) => bytes > size)
    await eventually("the marker has passed", () => marked().length >= length)
    return marked()
  }

  /** Waits until all nodes agree on the members and their metadata, and have received what the others have sent. */
  async settle() {
    const viewOf = (members: Cluster["members"]) =>
      members
        .map(({ instance, metadata, state }) => `${instance} ${state} ${metadata["socket.io"]} ${metadata["fence"]}`)
        .sort()
        .join()
    const clusters = this.#members.map(({ cluster }) => cluster)
    const fence = String(this.now())
    await Promise.all(clusters.map((cluster) => cluster.annotate("fence", fence)))
    await eventually("the nodes agree", () => {
      const wanted = viewOf(clusters.map(({ self }) => self))
      return clusters.every(({ members, self }) => self.metadata["fence"] === fence && viewOf(members) === wanted)
    })
  }

  async end() {
    this.makesCalls = false
    for (const { socket } of this.#logins) socket.disconnect()
    await Promise.all(this.hosts.filter(({ http, isOpen }) => http && isOpen).map((host) => this.close(host)))
    await Promise.all(this.nodes.map((node) => this.leave(node)))
    for (const wire of this.#wires) wire.reset()
  }
}
