import type { IncomingMessage, ServerResponse } from "node:http"
import type { Socket } from "node:net"

/** The public methods of a server of engine.io that answer requests. */
export interface Handlers {
  handleRequest: (request: IncomingMessage, response: ServerResponse) => void
  handleUpgrade: (request: IncomingMessage, socket: Socket, head: Uint8Array) => void
}

/** The part of an engine.io server that `relaySessions` uses. */
export interface Engine extends Handlers {
  readonly opts: { readonly transports: ReadonlyArray<string> }
  generateId: (request: IncomingMessage) => string | PromiseLike<string>
  close: () => unknown
  readonly on: (event: "connection", listener: (session: { readonly id: string }) => void) => unknown
}

/**
 * Returns the engine.io server behind a socket.io server. Throws an error with the fix if there is
 * none, or if it can't relay sessions.
 */
export const engineIoOf = (io: unknown): Engine => {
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
