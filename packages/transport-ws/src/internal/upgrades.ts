import type * as Sockets from "@gc/core/unstable/Sockets"
import type { EventEmitter } from "node:events"
import type { IncomingMessage, ServerResponse } from "node:http"
import type { Socket } from "node:net"
import { type WebSocket, WebSocketServer } from "ws"
import { subprotocol } from "./names.ts"
import type { Settings } from "./settings.ts"
import { webSocketOptions } from "./sockets.ts"

/** An upgrade request, as an HTTP server emits it. @internal */
export interface Upgrade {
  readonly request: IncomingMessage
  readonly socket: Socket
  readonly head: Buffer
}

/**
 * Bundles an upgrade request with its socket, and keeps a reset from crashing the process. If the request has a body, the
 * stream that comes with the event isn't the socket, but a wrapper that repeats the socket's errors.
 *
 * @internal
 */
export const upgradeOf = (request: IncomingMessage, stream: EventEmitter, head: Buffer): Upgrade => {
  const { socket } = request
  for (const emitter of new Set([stream, socket])) emitter.on("error", () => {})
  return { request, socket, head }
}

/** Returns the path of a request, without its query. @internal */
export const pathOf = (request: IncomingMessage): string => (request.url ?? "").split("?", 1)[0] ?? ""

const phrases: Readonly<Record<number, string>> = {
  400: "Bad Request",
  403: "Forbidden",
  404: "Not Found",
  503: "Service Unavailable"
}

/** Responds with an HTTP status, and closes the connection within a second. @internal */
export const refuse = ({ socket }: Upgrade, status: number, text: string): void => {
  const body = `${text}\n`
  // A client of another version learns the supported one from this header (RFC 6455 section 4.4).
  const version = status === 400 ? "Sec-WebSocket-Version: 13\r\n" : ""
  const head = `HTTP/1.1 ${status} ${phrases[status]}\r\n${version}Connection: close\r\nContent-Type: text/plain\r\n`
  const timer = setTimeout(() => socket.destroy(), 1000).unref()
  socket.once("close", () => clearTimeout(timer))
  socket.resume()
  socket.end(`${head}Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`, () => socket.destroy())
}

/**
 * Whether the response to an earlier request on this connection is still being written. If so, it closes the connection
 * after that response instead of upgrading it, because Node would write the rest of the response into the WebSocket.
 *
 * @internal
 */
export const closeAfterResponse = (socket: Socket & { readonly _httpMessage?: ServerResponse | null }): boolean => {
  const response = socket._httpMessage ?? undefined
  if (response === undefined) return false
  socket.resume()
  response.once("close", () => socket.end(() => socket.destroy()))
  return true
}

const aKey = /^[+/0-9A-Za-z]{22}==$/

/** Returns the status and the reason for refusing a request, or `undefined` if it can come from a node. */
const reasonToRefuse = (
  { headers, method }: IncomingMessage,
  { allowedOrigins }: Settings
): readonly [status: number, detail: string] | undefined => {
  const { origin } = headers
  if (origin !== undefined && !allowedOrigins.has(origin)) {
    return [403, "its Origin header, which browsers send, is not listed in allowedOrigins"]
  }
  const isWebSocket = method === "GET" && headers.upgrade?.toLowerCase() === "websocket"
  // `ws` also accepts version 8, which sends the origin in another header.
  if (!isWebSocket || headers["sec-websocket-version"] !== "13" || !aKey.test(headers["sec-websocket-key"] ?? "")) {
    return [400, "it is not a request for a WebSocket of version 13"]
  }
  if ((headers["content-length"] ?? "0") !== "0" || headers["transfer-encoding"] !== undefined) {
    return [400, "it has a body"]
  }
  const offered = (headers["sec-websocket-protocol"] ?? "").split(",").map((one) => one.trim())
  return offered.includes(subprotocol) ? undefined : [400, `it does not ask for the subprotocol ${subprotocol}`]
}

/** Creates the server of `ws`, which turns accepted requests into WebSockets. @internal */
export const webSockets = (): WebSocketServer =>
  new WebSocketServer({
    ...webSocketOptions,
    noServer: true,
    clientTracking: false,
    handleProtocols: () => subprotocol
  })

/** Turns a request into a WebSocket, or refuses it. Returns whether it was accepted. @internal */
export const acceptUpgrade = (
  server: WebSocketServer,
  upgrade: Upgrade,
  settings: Settings,
  notices: Sockets.Notices,
  opened: (ws: WebSocket) => void
): boolean => {
  const refusal = reasonToRefuse(upgrade.request, settings)
  if (refusal !== undefined) {
    const [status, detail] = refusal
    notices.refused(detail)
    refuse(upgrade, status, `gc refused the request: ${detail}`)
    return false
  }
  server.handleUpgrade(upgrade.request, upgrade.socket, upgrade.head, opened)
  return true
}
