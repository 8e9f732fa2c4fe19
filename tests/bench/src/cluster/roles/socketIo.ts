/** A process with a socket.io server, whose adapter is either gc's or the one for Redis. */
import { join } from "@gc/node"
import { createAdapter } from "@gc/socket.io-adapter"
import { createAdapter as createRedisAdapter } from "@socket.io/redis-adapter"
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { setInterval, setTimeout } from "node:timers/promises"
import { createClient } from "redis"
import { Server } from "socket.io"
import { now } from "../../clock.ts"
import { type AnswersOf, type OrderOf, profileOrders, serveOrders } from "./orders.ts"

const http = createServer()
const io = new Server(http, { maxHttpBufferSize: 1e8 })

/** The CPU time of the Redis server in milliseconds, if this server uses one. */
let brokerCpu = async (): Promise<number> => 0

const orders = {
  /** Joins a cluster, and returns the addresses of this node. */
  useGc: async ({ name, seeds }: { name: string; seeds: ReadonlyArray<string> }) => {
    const cluster = await join(
      {
        cluster: "bench",
        node: `${name}@127.0.0.1`,
        cookie: `hex:${"67".repeat(32)}`,
        transport: { tcp: { host: "127.0.0.1", port: 0 } },
        discovery: { static: { nodes: seeds } }
      },
      { environment: false, settle: 0 }
    )
    io.adapter(createAdapter(cluster))
    return cluster.self.addresses
  },
  useRedis: async ({ url }: { url: string }) => {
    const publisher = createClient({ url })
    const subscriber = publisher.duplicate()
    await Promise.all([publisher.connect(), subscriber.connect()])
    io.adapter(createRedisAdapter(publisher, subscriber))
    brokerCpu = async () => {
      const times = (await publisher.info("cpu")).matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)
      return [...times].reduce((total, [, seconds]) => total + 1_000 * Number(seconds), 0)
    }
    return true
  },
  /** Waits until the adapter knows this many servers, then listens and returns the port. */
  listen: async ({ servers }: { servers: number }) => {
    while ((await io.of("/").adapter.serverCount()) !== servers) await setTimeout(20)
    await once(http.listen(0, "127.0.0.1"), "listening")
    return (http.address() as AddressInfo).port
  },
  burst: async ({ count, size }: { count: number; size: number }) => {
    const text = "x".repeat(size)
    for (let sent = 0; sent < count; sent++) io.emit("b", text)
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
