import { eventually } from "@gc/harness/until"
import { once } from "node:events"
import { createServer, type IncomingMessage, request as send } from "node:http"
import { type AddressInfo, connect } from "node:net"
import { pipeline } from "node:stream"
import { io, type Socket } from "socket.io-client"
import { onTestFinished } from "vitest"

type Choose = (request: IncomingMessage) => number

/** Chooses the ports in turns. */
export const roundRobin = (...ports: ReadonlyArray<number>): Choose => {
  let turn = 0
  return () => ports[turn++ % ports.length] as number
}

/**
 * Returns a routing function that sends each handshake to `owner`, and all later requests to
 * `relay`.
 */
export const through =
  (relay: number, owner: number): Choose =>
  ({ url = "" }) =>
    url.includes("sid=") ? relay : owner

/** Starts a load balancer that chooses a server for each request and each upgrade. `choose` may be replaced. */
export const balance = async (choose: Choose) => {
  const server = createServer((request, response) => {
    const { headers, method, url: path } = request
    const forwarded = send({ host: "127.0.0.1", port: balancer.choose(request), method, path, headers, agent: false })
    forwarded.on("error", () => response.destroy())
    forwarded.on("response", (received) => {
      pipeline(received, response.writeHead(received.statusCode ?? 502, received.headers), () => {})
    })
    response.on("close", () => forwarded.destroy())
    request.pipe(forwarded)
  })
  server.on("upgrade", (request, socket) => {
    const upstream = connect({ host: "127.0.0.1", port: balancer.choose(request), noDelay: true })
    const lines = Object.entries(request.headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
    upstream.write(`GET ${request.url} HTTP/1.1\r\n${lines.join("")}\r\n`)
    pipeline(socket, upstream, socket, () => {})
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  onTestFinished(() => server.close().closeAllConnections())
  const balancer = { choose, port: (server.address() as AddressInfo).port }
  return balancer
}

export const next = (socket: Socket, event: string): Promise<unknown> =>
  new Promise((resolve) => void socket.once(event, resolve))

export const upgraded = (socket: Socket): Promise<unknown> =>
  eventually(() => socket.connected && socket.io.engine.transport.name === "websocket")

/** Starts a client, which has the default options except these. */
export const client = (port: number, options: Parameters<typeof io>[1] = {}): Socket => {
  const socket = io(`http://127.0.0.1:${port}`, { forceNew: true, ...options })
  onTestFinished(() => void socket.disconnect())
  return socket
}
