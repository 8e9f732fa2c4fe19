/**
 * Closes an HTTP server of the app before its node leaves, without losing a request.
 *
 * 1. When the node begins to drain, the server carries on for `drainDelay`, but its responses end their connections.
 * 2. It then stops listening. A connection is ended once it has had no request in progress for `quietTime`. That one rule covers
 *    WebSockets, connections whose first request is still on its way, and those that a long response has kept open.
 * 3. After `closeTimeout`, the remaining connections are cut off, with a warning if they had a request.
 */
import { HttpResponses, linkSockets, type RequestStart } from "@gc/core/unstable/Machine"
import { once } from "node:events"
import type { Server, ServerResponse } from "node:http"
import type { Socket } from "node:net"
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises"
import { GcError } from "../GcError.ts"
import { maxDelay } from "./clock.ts"

/** How long a client gets to send a request on a connection that has just opened or become free, in milliseconds. */
const quietTime = 1_000

/** The time between two checks of the connections of a closing server, in milliseconds. */
const checkInterval = 10

/** An HTTP server, or a server of socket.io, which has to close its own. */
interface Closable {
  close(onClosed: () => void): unknown
}

interface Connection {
  /** The number of its requests in progress. */
  requests: number
  /** The response to its latest request, while that is in progress. */
  response: ServerResponse | undefined
  /** When it was opened, or its latest response ended. */
  usedAt: number
}

export interface Settings {
  /** In milliseconds, like `closeTimeout`. */
  readonly drainDelay: number
  readonly closeTimeout: number
  readonly draining: AbortSignal
  readonly warn: (text: string) => void
}

/** Returns the HTTP server in what the app has passed, or throws. */
export const httpServerOf = (given: unknown): Server => {
  const { httpServer = given } = Object(given) as { readonly httpServer?: unknown }
  if (typeof (httpServer as Partial<Server> | null)?.closeAllConnections === "function") return httpServer as Server
  const text =
    "the first argument of closeOnShutdown is not a server of node:http, node:https or socket.io; with Express, pass what " +
    "app.listen() returns, with Fastify app.server, and with ws the HTTP server that you gave it"
  throw new GcError("OptionInvalid", text)
}

/** Whether a response is for an `EventSource`, which reconnects by itself and so loses nothing. */
const isEventStream = ({ req }: ServerResponse): boolean =>
  req.method === "GET" && req.headers.accept === "text/event-stream"

const ignore = (): void => {}

export class ClosingServer {
  readonly #closable: Closable
  readonly #http: Server
  readonly #settings: Settings
  readonly #connections = new Map<Socket, Connection>()
  readonly #responses = new HttpResponses((start) => this.#onRequest(start))
  /** Resolves once the server has closed, which begins when `draining` aborts. It never rejects. */
  readonly closed: Promise<void>

  constructor(closable: Closable, http: Server, settings: Settings) {
    this.#closable = closable
    this.#http = http
    this.#settings = settings
    // The requests of an HTTPS server use the socket that wraps the accepted one.
    http.prependListener("setSecureContext" in http ? "secureConnection" : "connection", this.#connectionOf)
    this.closed = this.#close()
  }

  async #close(): Promise<void> {
    const { closeTimeout, drainDelay, draining } = this.#settings
    if (!draining.aborted) await once(draining, "abort")
    this.#responses.stopReuse()
    if (this.#http.listening) await sleep(Math.min(drainDelay, maxDelay))
    const deadline = performance.now() + closeTimeout
    let hasClosed = false
    this.#stopListening(() => (hasClosed = true))
    const isOver = (): boolean => (hasClosed && this.#connections.size === 0) || performance.now() >= deadline
    while (!isOver()) {
      this.#endQuietConnections()
      await sleep(checkInterval)
    }
    await this.#cutOff()
    this.#responses.close()
    // The app's listeners for a closed WebSocket run a little later than ours, and may still need the cluster.
    await nextTurn()
  }

  #stopListening(onClosed: () => void): void {
    const close = async (): Promise<unknown> => this.#closable.close(onClosed)
    close().catch((error: unknown) => this.#settings.warn(`the HTTP server failed to close: ${String(error)}`))
  }

  readonly #connectionOf = (socket: Socket): Connection => {
    const known = this.#connections.get(socket)
    if (known !== undefined) return known
    const connection: Connection = { requests: 0, response: undefined, usedAt: performance.now() }
    if (!socket.destroyed) this.#connections.set(socket, connection)
    socket.once("close", () => this.#connections.delete(socket))
    return connection
  }

  #onRequest(start: RequestStart): boolean {
    const { response, server, socket } = start as RequestStart & {
      readonly socket: Socket
      readonly response: ServerResponse
    }
    if (server !== this.#http && !this.#connections.has(socket)) return false
    const connection = this.#connectionOf(socket)
    connection.requests++
    connection.response = response
    response.on("close", () => {
      if (--connection.requests === 0) connection.response = undefined
      connection.usedAt = performance.now()
    })
    return true
  }

  #endQuietConnections(): void {
    const now = performance.now()
    for (const [socket, { requests, usedAt }] of this.#connections) {
      if (requests > 0 || now - usedAt < quietTime || socket.writableEnded || linkSockets.has(socket)) continue
      // The app may still write to a WebSocket, which mustn't crash it.
      socket.on("error", ignore).end()
    }
  }

  async #cutOff(): Promise<void> {
    const remaining = [...this.#connections].filter(([socket]) => !linkSockets.has(socket))
    const lost = remaining.filter(([, { response }]) => response !== undefined && !isEventStream(response)).length
    if (lost > 0) {
      this.#settings.warn(
        `cut off ${lost} HTTP ${lost === 1 ? "request" : "requests"} that did not finish within closeTimeout; raise that option of ` +
          "closeOnShutdown(), end endless responses when cluster.draining aborts, and pass a socket.io server instead of its HTTP server"
      )
    }
    for (const [socket] of remaining) socket.destroy()
    this.#http.closeAllConnections()
    if (remaining.length > 0) await sleep(checkInterval)
  }
}
