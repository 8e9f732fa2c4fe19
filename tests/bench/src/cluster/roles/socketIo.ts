/** A process with socket.io servers, whose adapter is either gc's or the one for Redis. Its first server is the one that broadcasts. */
import { join } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { createAdapter as createRedisAdapter } from "@socket.io/redis-adapter"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { setImmediate, setInterval, setTimeout } from "node:timers/promises"
import { createClient } from "redis"
import { Server, type ServerOptions } from "socket.io"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, profileOrders, serveOrders } from "./orders.ts"

let io: Server

/** The CPU time of the Redis server in milliseconds, if this process uses one. */
let brokerCpu = async (): Promise<number> => 0

/** Starts a server, and returns its port. */
const listen = async (adapter: ServerOptions["adapter"]): Promise<number> => {
  const http = createServer()
  const server = new Server(http, { adapter, maxHttpBufferSize: 1e8 })
  io ??= server
  await once(http.listen(0, "127.0.0.1"), "listening")
  return (http.address() as AddressInfo).port
}

const orders = {
  /** Adds a server whose node links only to its seeds. */
  addOverGc: async ({ name, seeds }: { name: string; seeds: ReadonlyArray<string> }) => {
    const cluster = await join(
      {
        cluster: "bench",
        node: `${name}@127.0.0.1`,
        cookie: `hex:${"67".repeat(32)}`,
        transport: { tcp: { host: "127.0.0.1", port: 0 } },
        discovery: { static: { nodes: seeds } },
        peerExchange: false
      },
      { environment: false, settle: 0, signals: false }
    )
    return { addresses: cluster.self.addresses, port: await listen(createAdapter(cluster)) }
  },
  /** Adds a server, and returns its port. With a certificate, it connects to Redis over TLS. */
  addOverRedis: async ({ certificate, port }: { certificate: string | undefined; port: number }) => {
    const address = { host: "127.0.0.1", port }
    const publisher = createClient({
      socket: certificate === undefined ? address : { ...address, tls: true, ca: certificate },
      // By default, the client keeps a deadline for each command. gc has none for a broadcast.
      commandOptions: { timeout: 0 }
    })
    const subscriber = publisher.duplicate()
    await Promise.all([publisher.connect(), subscriber.connect()])
    brokerCpu = async () => {
      const times = (await publisher.info("cpu")).matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)
      return [...times].reduce((total, [, seconds]) => total + 1_000 * Number(seconds), 0)
    }
    return listen(createRedisAdapter(publisher, subscriber))
  },
  /** Waits until the adapter knows this many servers. */
  awaitServers: async ({ servers }: { servers: number }) => {
    while ((await io.of("/").adapter.serverCount()) !== servers) await setTimeout(20)
    return true
  },
  /** Broadcasts `perTurn` times in each turn of the event loop. */
  burst: async ({ count, perTurn, size }: { count: number; perTurn: number; size: number }) => {
    const text = "x".repeat(size)
    for (let sent = 1; sent <= count; sent++) {
      io.emit("b", text)
      if (sent % perTurn === 0) await setImmediate()
    }
    return true
  },
  /** Broadcasts every 5 ms, with the time of each broadcast. */
  steady: async ({ count, size }: { count: number; size: number }) => {
    let sent = 0
    for await (const text of setInterval(5, "x".repeat(size))) {
      io.emit("b", text, now())
      if (++sent === count) break
    }
    return true
  },
  /** Calls `fetchSockets` one call after another, and checks that each finds all sockets. */
  fetch: async ({ count, sockets }: { count: number; sockets: number }) => {
    for (let made = 0; made < count; made++) {
      const { length } = await io.fetchSockets()
      if (length !== sockets) throw new Error(`fetchSockets found ${length} of ${sockets} sockets`)
    }
    return true
  },
  /** The CPU time of this process and of Redis since their starts, in milliseconds. */
  cpu: async () => {
    const { system, user } = process.cpuUsage()
    return { own: (user + system) / 1_000, broker: await brokerCpu() }
  },
  ...profileOrders
}

export type Order = OrderOf<typeof orders>
export type Answers = AnswersOf<typeof orders>

serveOrders(orders)
