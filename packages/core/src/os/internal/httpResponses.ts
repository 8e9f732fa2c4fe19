import { subscribe, unsubscribe } from "node:diagnostics_channel"
import type { ServerResponse } from "node:http"
import type { Socket } from "node:net"

/** The start of an HTTP request, as the runtime reports it. */
export interface RequestStart {
  readonly server: object
  readonly socket: Socket
  readonly response: ServerResponse
}

/** Unlike a listener on a server, this sees every request, although socket.io and others replace a server's listeners. */
const channel = "http.server.request.start"

/**
 * Follows the HTTP responses of this process, so that a shutdown can tell their clients not to reuse their connections. A server
 * that closes cuts off its idle connections, and a request that a client is just sending on one of them is lost.
 */
export class HttpResponses {
  readonly #open = new Set<ServerResponse>()
  readonly #follows: (start: RequestStart) => boolean
  #allowsReuse = true

  /** `follows` is called for every request, and returns whether it belongs to a server that is going to close. */
  constructor(follows: (start: RequestStart) => boolean) {
    this.#follows = follows
    subscribe(channel, this.#onRequest)
  }

  /** Adds `Connection: close` to every response that hasn't sent its headers yet, now and from now on. */
  stopReuse(): void {
    this.#allowsReuse = false
    for (const response of this.#open) if (!response.headersSent) response.setHeader("connection", "close")
  }

  close(): void {
    unsubscribe(channel, this.#onRequest)
  }

  readonly #onRequest = (message: unknown): void => {
    const start = message as RequestStart
    if (!this.#follows(start)) return
    const { response } = start
    if (!this.#allowsReuse) return void response.setHeader("connection", "close")
    this.#open.add(response)
    response.on("close", () => this.#open.delete(response))
  }
}

/** The connections that gc's own links have on a server of the app. They have to outlast that server, until the node has left. */
export const linkSockets: WeakSet<object> = new WeakSet()
