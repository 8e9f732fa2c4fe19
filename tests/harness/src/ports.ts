/** Free ports for TCP and UDP. */
import { createSocket } from "node:dgram"
import { createServer, isIPv6, type Server } from "node:net"

/**
 * The range of the ports. It starts above 10080, the highest port to which `fetch` and browsers refuse to connect. It ends below the
 * ephemeral ports: one of those could become the local port of a client first.
 */
const [lowest, highest] = [10_081, 31_000]

/** The maximum number of ports that a process keeps reserved. Each needs a file descriptor. */
const maxReserved = 128

const reservations: Array<Server> = []

/**
 * Reserves a port among all processes that use this module, because a free port may stay unbound for long. Returns false if it is
 * reserved already. The reservation is an abstract socket, which ends with its process. Only Linux has those.
 */
const reserve = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    if (process.platform !== "linux") return resolve(true)
    const server = createServer((socket) => socket.destroy()).unref()
    server.once("error", ({ code }: NodeJS.ErrnoException) => resolve(code !== "EADDRINUSE"))
    server.listen({ path: `\0gc-port-${port}`, exclusive: true }, () => {
      if (reservations.push(server) > maxReserved) reservations.shift()?.close()
      resolve(true)
    })
  })

const isFreeForTcp = (port: number, host: string): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer()
    server.once("error", () => resolve(false))
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)))
  })

const isFreeForUdp = (port: number, host: string): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = createSocket(isIPv6(host) ? "udp6" : "udp4")
    socket.once("error", () => socket.close(() => resolve(false)))
    socket.bind({ port, address: host, exclusive: true }, () => socket.close(() => resolve(true)))
  })

/** Reserves `count` ports of an address that are free for both TCP and UDP. `::` stands for all addresses. */
export const freePorts = async (count: number, host = "127.0.0.1"): Promise<ReadonlyArray<number>> => {
  const ports: Array<number> = []
  const start = Math.floor(Math.random() * (highest - lowest))
  for (let step = 0; ports.length < count; step++) {
    if (step === highest - lowest) throw new Error(`fewer than ${count} ports of ${host} are free`)
    const port = lowest + ((start + step) % (highest - lowest))
    // The reservation comes first: the checks bind the port for a moment.
    if ((await reserve(port)) && (await isFreeForTcp(port, host)) && (await isFreeForUdp(port, host))) ports.push(port)
  }
  return ports
}

/** Reserves one free port of loopback. */
export const freePort = async (): Promise<number> => (await freePorts(1))[0] as number
