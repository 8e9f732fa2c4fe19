import { subscribe, unsubscribe } from "node:diagnostics_channel"
import type { Server, ServerResponse } from "node:http"
import type { Socket } from "node:net"

/** The start of an HTTP request, as the runtime reports it. Apps without Node's types have to be able to compile this. */
export interface RequestStart {
  readonly server: object
  readonly socket: object
  readonly response: object
}

interface Exchange extends RequestStart {
  readonly socket: Socket
  readonly response: ServerResponse
}

/** Unlike a listener on a server, this sees every request, although socket.io and others replace a server's listeners. */
const channel = "http.server.request.start"

/** The property in which a server of Bun keeps its native part. */
const bunServer = Symbol.for("::bunternal::")

/** The parts of a request that show its purpose. */
interface RequestHead {
  readonly method?: string | undefined
  readonly url?: string | undefined
  readonly headers: { readonly accept?: string | undefined }
}

/** Whether a request is from an `EventSource`, which reconnects by itself and so loses nothing. */
export const isEventStream = ({ headers, method }: RequestHead): boolean =>
  method === "GET" && headers.accept === "text/event-stream"

/** Whether a request belongs to the long polling of a socket.io client. */
const isPolling = ({ url = "" }: RequestHead): boolean => /[?&]EIO=\d/.test(url)

/** Runs `close` without letting it destroy these sockets. */
const sparing = (sockets: ReadonlyArray<Socket>, close: () => void): void => {
  for (const socket of sockets) socket.destroy = () => socket
  try {
    close()
  } finally {
    for (const socket of sockets) Reflect.deleteProperty(socket, "destroy")
  }
}

/**
 * Follows the HTTP responses of this process during a shutdown. A server that closes cuts off its idle connections, which loses
 * requests in two ways:
 *
 * - A client may just be sending a request on one of them, so responses tell their clients not to reuse their connections.
 * - Node.js counts a connection as idle once the app has ended its response, even if most of that hasn't been sent yet. Such a
 *   connection is spared.
 */
export class HttpResponses {
  readonly #open = new Set<Exchange>()
  /** The servers whose `closeIdleConnections` has been replaced, each with its own method. */
  readonly #guarded = new Map<Server, Server["closeIdleConnections"]>()
  readonly #follows: (start: RequestStart) => boolean
  #allowsReuse = true

  /** `follows` is called for every request, and returns whether it belongs to a server that is going to close. */
  constructor(follows: (start: RequestStart) => boolean) {
    this.#follows = follows
    subscribe(channel, this.#onRequest)
  }

  /** Whether a request is in progress, apart from those that only wait for events, and so never finish by themselves. */
  get hasWork(): boolean {
    return this.#open.values().some(({ response: { req } }) => !isEventStream(req) && !isPolling(req))
  }

  /** Adds `Connection: close` to every response that hasn't sent its headers yet, now and from now on. */
  stopReuse(): void {
    this.#allowsReuse = false
    for (const start of this.#open) this.#prepare(start)
  }

  close(): void {
    unsubscribe(channel, this.#onRequest)
    for (const [server, closeIdle] of this.#guarded) server.closeIdleConnections = closeIdle
    this.#guarded.clear()
  }

  readonly #onRequest = (message: unknown): void => {
    const start = message as Exchange
    if (!this.#follows(start)) return
    this.#open.add(start)
    start.response.on("close", () => this.#open.delete(start))
    if (!this.#allowsReuse) this.#prepare(start)
  }

  /** Prepares a request in progress for the moment when its server closes. */
  #prepare({ response, server }: Exchange): void {
    if (!response.headersSent) {
      response.shouldKeepAlive = false
      // Setting a first header would change which forms of headers `writeHead` accepts.
      if (response.hasHeader("connection")) response.setHeader("connection", "close")
    }
    // A server of HTTP/2 that also accepts HTTP/1 may lack this method.
    if ("closeIdleConnections" in server) this.#guard(server as Server)
  }

  #guard(server: Server): void {
    if (this.#guarded.has(server)) return
    const closeIdle = server.closeIdleConnections.bind(server)
    this.#guarded.set(server, closeIdle)
    server.closeIdleConnections = () => {
      const inUse = Array.from(this.#open, ({ socket }) => socket)
      sparing(inUse, closeIdle)
    }
    // Bun's `close` goes past that method, and can only spare all idle connections or none.
    const native = (server as { readonly [bunServer]?: { closeIdleConnections(): number } })[bunServer]
    if (native === undefined) return
    const closeNatively = native.closeIdleConnections.bind(native)
    native.closeIdleConnections = () =>
      this.#open.values().some(({ response }) => response.writableEnded) ? 0 : closeNatively()
  }
}
