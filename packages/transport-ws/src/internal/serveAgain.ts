// oxlint-disable-next-line no-restricted-imports -- it only handles incoming connections
import * as http from "node:http"
import type { HttpServer } from "../Ws.ts"
import { closeAfterResponse, type Upgrade } from "./upgrades.ts"

/** The timeout for receiving a whole request, in milliseconds: the default of Node's servers. */
const requestTimeout = 300_000

/**
 * The maximum size of a request's headers, in bytes. It is generous, because the app's server has already applied its
 * own limit.
 */
const maxHeaderSize = 1_048_576

const formatRequestHead = ({ httpVersion, method, rawHeaders, url }: http.IncomingMessage): string => {
  let head = `${method} ${url} HTTP/${httpVersion}\r\n`
  for (let at = 0; at < rawHeaders.length; at += 2) head += `${rawHeaders[at]}: ${rawHeaders[at + 1]}\r\n`
  return `${head}\r\n`
}

/**
 * Serves an upgrade request that is not for gc as an ordinary request, and then closes the connection. A server without
 * a listener for `upgrade` does the same. Clients that prefer HTTP/2 ask for that upgrade in their first request.
 *
 * **Details**
 *
 * It is for releases of Node 22 and 24 that have no `shouldUpgradeCallback`. They detach the connection from its HTTP
 * parser before they emit `upgrade`, so that nothing reads the body of the request. So the request is put back into the
 * socket, and a second HTTP server without a listener for `upgrade` reads it. Remove this file once gc no longer
 * supports those releases.
 *
 * @internal
 */
export const serveAgain = (server: HttpServer, upgrade: Upgrade): void => {
  const { head, request, socket } = upgrade
  if (closeAfterResponse(socket)) return
  let served: http.IncomingMessage | undefined
  const web = http.createServer({ keepAlive: false, maxHeaderSize }, (again, response) => {
    served = again
    response.shouldKeepAlive = false
    server.emit("request", again, response)
  })
  const deadline = setTimeout(() => {
    if (served?.complete !== true) socket.destroy()
  }, requestTimeout).unref()
  socket.once("close", () => clearTimeout(deadline))
  socket.unshift(Buffer.concat([Buffer.from(formatRequestHead(request), "latin1"), head]))
  web.emit("connection", socket)
}
