/**
 * Runs on a server that has received a request for another server's session. It copies the request
 * into a tunnel, and the response back to the client.
 */
import { type IncomingMessage, request as sendRequest, type ServerResponse } from "node:http"
import type { Duplex } from "node:stream"
import { ignore, lingerTimeout, type Tunnel } from "./tunnel.ts"

/** The limit for headers in a tunnel, in bytes. The HTTP server of the relay has already applied its own. */
export const maxHeaderSize = 1024 * 1024

/** The headers of a response that concern only the tunnel. */
const hopByHop: ReadonlySet<string> = new Set(["connection", "keep-alive", "transfer-encoding"])

/**
 * Returns a request's headers as a flat list of alternating names and values, without the
 * pseudo-headers of HTTP/2.
 */
const headersOf = ({ rawHeaders }: IncomingMessage): Array<string> =>
  rawHeaders
    .map((each, at) => (at % 2 === 0 && each === ":authority" ? "host" : each))
    .filter((_, at, all) => all[at - (at % 2)]?.startsWith(":") === false)

/** Forwards a request. Responds with 502 if there is no tunnel, or if it ends without a response. */
export const forwardRequest = (request: IncomingMessage, response: ServerResponse, tunnel?: Tunnel): void => {
  // Respond with 502 instead of resetting the connection, so that a load balancer doesn't avoid
  // this server. Close the connection, or it would delay `io.close()`.
  const fail = (): void => {
    if (response.headersSent) response.destroy()
    else response.writeHead(502, request.httpVersionMajor === 1 ? { connection: "close" } : {}).end()
  }
  if (tunnel === undefined) return fail()
  response.once("close", () => tunnel.destroy())
  try {
    const { method, url: path } = request
    const headers = headersOf(request)
    const forwarded = sendRequest({ method, path, headers, maxHeaderSize, createConnection: () => tunnel })
    let hasResponse = false
    forwarded.on("error", ignore)
    forwarded.once("response", (received) => {
      hasResponse = true
      // Another listener of the HTTP server may have responded.
      if (response.headersSent) return void tunnel.destroy()
      const passed = Object.entries(received.headers).filter(([name]) => !hopByHop.has(name))
      response.writeHead(received.statusCode ?? 502, Object.fromEntries(passed))
      received.on("error", fail).pipe(response)
    })
    forwarded.once("close", () => {
      // The session's server may respond before the request body has ended, so discard the rest.
      request.unpipe(forwarded).resume()
      if (!hasResponse) fail()
    })
    request.pipe(forwarded)
  } catch {
    // Node accepts some paths and headers that it refuses to send.
    fail()
  }
}

/**
 * Forwards an upgrade, and then all bytes in both directions. Responds with 502 like `forwardRequest`. If the request has a body,
 * `socket` is only a stream that wraps the real one.
 */
export const forwardUpgrade = (request: IncomingMessage, socket: Duplex, head: Uint8Array, tunnel?: Tunnel): void => {
  let hasResponse = false
  const end = (): void => {
    if (socket.destroyed) return
    if (!hasResponse && socket.writable) socket.write("HTTP/1.1 502 Bad Gateway\r\nConnection: close\r\n\r\n")
    const linger = setTimeout(() => socket.destroy(), lingerTimeout).unref()
    socket.once("close", () => clearTimeout(linger)).end(() => socket.destroy())
  }
  socket.on("error", ignore)
  if (tunnel === undefined) return end()
  request.socket.setTimeout(0).setNoDelay()
  socket.once("close", () => tunnel.destroy())
  tunnel.once("close", end).once("data", () => (hasResponse = true))
  const lines = headersOf(request).map((each, at) => (at % 2 === 0 ? `${each}: ` : `${each}\r\n`))
  const text = `${request.method} ${request.url} HTTP/1.1\r\n${lines.join("")}\r\n`
  tunnel.write(Buffer.concat([Buffer.from(text, "latin1"), head]))
  socket.pipe(tunnel).pipe(socket, { end: false })
}
