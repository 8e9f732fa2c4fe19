/**
 * Disconnects the clients of a socket.io server, and closes it once their `disconnect` handlers have finished.
 *
 * socket.io drops the promises of those handlers, so they are collected as each socket emits the event. `io.close()` comes last,
 * because it closes the adapter, through which the handlers may still want to reach the other servers.
 */
import type { EventEmitter } from "node:events"
import { setTimeout as sleep } from "node:timers/promises"
import { inspect, types } from "node:util"

interface IoSocket extends EventEmitter {
  readonly conn: { readonly transport: { readonly name: string } }
  emitReserved(event: string, ...values: Array<unknown>): boolean
  _onclose(reason: string): void
}

interface Namespace {
  readonly sockets: ReadonlyMap<string, IoSocket>
  prependListener(event: "connect", listener: (socket: IoSocket) => void): unknown
}

/** A WebSocket of the `ws` package. */
interface IoWebSocket {
  readonly bufferedAmount: number
  terminate(): void
}

interface Engine {
  readonly clients: Readonly<Record<string, { readonly transport: { readonly socket?: IoWebSocket } }>>
  readonly clientsCount: number
  close(): unknown
}

/** The parts of socket.io's `Server` that gc uses. The app may pass a wrapper that only has `httpServer` and `close`. */
export interface Io {
  readonly httpServer: { close(onClosed?: () => void): unknown }
  readonly engine?: Engine
  readonly _nsps: ReadonlyMap<string, Namespace>
  on?(event: "new_namespace", listener: (namespace: Namespace) => void): unknown
  close(): unknown
}

type Handler = ((...values: Array<unknown>) => unknown) & { readonly listener?: unknown }

/** The time between two checks of the handlers that are running, in milliseconds. */
const checkInterval = 10

/** The smallest number of promises at which those that have settled are dropped. */
const leastKept = 64

/** Asking with `then` would count as handling a rejection, and passing that on would report one that the app has handled. */
const isPending = (promise: Promise<unknown>): boolean =>
  /^[^{]*\{\s*<pending>/.test(inspect(promise, { colors: false, customInspect: false, depth: 0 }))

export class SocketIoServer {
  readonly #io: Io
  /** The namespaces whose sockets are followed. Before version 4, socket.io has other internals, and is only closed. */
  readonly #namespaces: Io["_nsps"]
  /** The promises that the handlers have returned, some of which may have settled. */
  #promises: Array<Promise<unknown>> = []
  #maxKept = leastKept
  /** The WebSockets of the clients that `close` has disconnected. */
  #disconnected: ReadonlyArray<IoWebSocket> = []

  constructor(io: Io) {
    this.#io = io
    this.#namespaces = "emitReserved" in io ? io._nsps : new Map()
    for (const namespace of this.#namespaces.values()) this.#followNamespace(namespace)
    io.on?.("new_namespace", (namespace) => this.#followNamespace(namespace))
  }

  get hasClients(): boolean {
    return (this.#io.engine?.clientsCount ?? 0) > 0
  }

  /** Whether a client uses long polling, and so needs a new connection for everything that it sends. */
  get hasPollingClients(): boolean {
    const sockets = this.#namespaces.values().flatMap((namespace) => namespace.sockets.values())
    return sockets.some(({ conn }) => conn.transport.name === "polling")
  }

  /** Call it once the HTTP server has stopped listening. `closeWebSockets` runs after the handlers that may say goodbye have begun. */
  async close(closeWebSockets: () => void): Promise<void> {
    const { engine, httpServer } = this.#io
    this.#disconnected = Object.values(engine?.clients ?? {}).flatMap(({ transport }) => transport.socket ?? [])
    // These are the steps of `io.close()` that concern the clients.
    for (const { sockets } of this.#namespaces.values())
      sockets.forEach((socket) => socket._onclose("server shutting down"))
    closeWebSockets()
    engine?.close()
    await this.#awaitHandlers()
    // An HTTP server that is closed twice also emits `close` twice.
    const close = httpServer.close.bind(httpServer)
    httpServer.close = (onClosed) => onClosed?.()
    try {
      await this.#io.close()
    } finally {
      httpServer.close = close
    }
    // A client may have connected in the meantime, on a connection that was still open.
    await this.#awaitHandlers()
  }

  /** socket.io no longer reads from a client that it has disconnected, and one that is asleep would never close its WebSocket. */
  dropDisconnected(): void {
    for (const webSocket of this.#disconnected) if (webSocket.bufferedAmount === 0) webSocket.terminate()
  }

  async #awaitHandlers(): Promise<void> {
    while (this.#promises.length > 0) {
      if (isPending(this.#promises.at(-1) as Promise<unknown>)) await sleep(checkInterval, undefined, { ref: false })
      else this.#promises.length--
    }
  }

  #followNamespace(namespace: Namespace): void {
    namespace.sockets.forEach(this.#followSocket)
    namespace.prependListener("connect", this.#followSocket)
  }

  readonly #followSocket = (socket: IoSocket): void => {
    const emit = socket.emitReserved.bind(socket)
    socket.emitReserved = (event, ...values) => {
      if (event === "disconnecting" || event === "disconnect") {
        const handlers = socket.rawListeners(event) as Array<Handler>
        socket.removeAllListeners(event)
        for (const handler of handlers) socket.on(event, this.#followHandler(socket, handler))
      }
      return emit(event, ...values)
    }
  }

  /** Wraps a handler in the way that `once` does, so that `off` still finds it. */
  #followHandler(socket: IoSocket, handler: Handler): Handler {
    const followed = (...values: Array<unknown>): unknown => {
      const result = handler.apply(socket, values)
      if (types.isPromise(result) && this.#promises.push(result) >= this.#maxKept) {
        this.#promises = this.#promises.filter(isPending)
        this.#maxKept = Math.max(2 * this.#promises.length, leastKept)
      }
      return result
    }
    return Object.assign(followed, { listener: handler.listener ?? handler })
  }
}
