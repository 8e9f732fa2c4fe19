/**
 * Runs on the server that owns a session. It reads a request that another server has relayed
 * through a tunnel, and passes it to engine.io.
 */
import { createServer, type IncomingMessage } from "node:http"
import type { Socket } from "node:net"
import type { Handlers } from "./engine.ts"
import { maxHeaderSize } from "./forward.ts"
import { ignore, type Tunnel } from "./tunnel.ts"

/**
 * The properties of the client's socket that are copied to `request.socket` on the server that owns
 * the session.
 */
const properties = ["remoteAddress", "remotePort", "remoteFamily", "localAddress", "localPort", "encrypted"]

/**
 * Copies the client's addresses, ports and `encrypted` flag from a socket, or from a relayed
 * description of one.
 */
export const clientOf = (connection: object): object =>
  Object.fromEntries(properties.map((key) => [key, (connection as Record<string, unknown>)[key]]))

/** Returns a function that serves one request from a tunnel. Its HTTP server only parses, and never listens. */
export const createAccept = (handlers: Handlers, hasWebSocket: boolean): ((tunnel: Tunnel, client: object) => void) => {
  const server = createServer({ maxHeaderSize, requireHostHeader: false })
  const served = new WeakSet<object>()
  // Allow only one request per tunnel. A second one would have been smuggled in the body of the
  // first, with headers that no load balancer has checked.
  const isFirst = ({ socket }: IncomingMessage): boolean => {
    if (served.has(socket)) socket.destroy()
    served.add(socket)
    return !socket.destroyed
  }
  server.on("request", (request, response) => {
    if (!isFirst(request)) return
    const { socket } = request
    response.once("finish", () => socket.end())
    handlers.handleRequest(request, response)
  })
  // engine.io's `handleUpgrade` throws if the WebSocket transport is disabled.
  if (hasWebSocket) {
    server.on("upgrade", (request, socket, head) => {
      // If the request has a body, this is a wrapper that repeats the errors of the tunnel.
      socket.on("error", ignore)
      if (isFirst(request)) handlers.handleUpgrade(request, socket as Socket, head)
    })
  }
  return (tunnel, client) => {
    // The tunnel stands in for a socket, so it needs the socket methods that middleware may call.
    const same = (): Tunnel => tunnel
    Object.assign(tunnel, clientOf(client), { setTimeout: same, setNoDelay: same, setKeepAlive: same })
    server.emit("connection", tunnel)
  }
}
