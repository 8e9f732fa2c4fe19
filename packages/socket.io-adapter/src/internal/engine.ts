import type { IncomingMessage, ServerResponse } from "node:http"
import type { Socket } from "node:net"

/** The public methods of a server of engine.io that answer requests. */
export interface Handlers {
  handleRequest: (request: IncomingMessage, response: ServerResponse) => void
  handleUpgrade: (request: IncomingMessage, socket: Socket, head: Uint8Array) => void
}

/** The part of a server of engine.io that a relay uses. */
export interface Engine extends Handlers {
  readonly opts: { readonly transports: ReadonlyArray<string> }
  generateId: (request: IncomingMessage) => string | PromiseLike<string>
  close: () => unknown
  readonly on: (event: "connection", listener: (session: { readonly id: string }) => void) => unknown
}

/** Returns the engine of a server of socket.io. Throws the cause and the remedy if it has none that can relay. */
export const engineOf = (io: unknown): Engine => {
  const engine = (io as { readonly engine?: Partial<Engine> } | undefined)?.engine
  if (typeof engine?.handleUpgrade !== "function") {
    throw new TypeError(
      "relaySessions needs a socket.io server that is attached to an HTTP server; call it after new " +
        "Server(port) or io.attach(…)"
    )
  }
  if (engine.constructor.name === "uServer") {
    throw new TypeError(
      "relaySessions does not support uWebSockets.js; use node:http, or configure sticky sessions instead"
    )
  }
  return engine as Engine
}
