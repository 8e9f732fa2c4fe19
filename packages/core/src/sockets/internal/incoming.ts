import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Connection, Listener } from "../../transport/Transport.ts"
import { AddressInUse, Closed, type TransportError, type TransportReason } from "../../errors/TransportError.ts"
import { listenAddressOf } from "../../os/internal/lookUpHost.ts"
import type { Backlog, Incoming, Pending } from "./backlog.ts"
import type { Remote } from "./byteStream.ts"
import { failure, networkDenied, openReason } from "./errors.ts"
import type { Notices } from "./notices.ts"
import type { Wire } from "./wire.ts"

/**
 * The methods that `bind` needs from a `node:net` or `node:tls` server.
 *
 * @category models
 * @since 0.1.0
 */
export interface StreamServer {
  once(event: "error", listener: (error: Error) => void): unknown
  once(event: "listening", listener: () => void): unknown
  off(event: "error", listener: (error: Error) => void): unknown
  listen(options: { host?: string; port: number; exclusive: boolean }, listening: () => void): unknown
  address(): { readonly port: number; readonly address?: string } | string | null
  close(): unknown
}

/**
 * Returns the address that a server is listening on. Note that `::` accepts IPv4 connections too.
 *
 * @category accessors
 * @since 0.1.0
 */
export const boundHost = (server: Pick<StreamServer, "address">): string => {
  const bound = server.address()
  return (typeof bound === "object" ? bound?.address : undefined) ?? "0.0.0.0"
}

/** Versions of Node without `--allow-net` don't restrict the network, although they report that the permission is missing. */
const isNetworkDenied = (): boolean =>
  (process as Partial<typeof process>).permission?.has("net") === false &&
  process.allowedNodeEnvironmentFlags.has("--allow-net")

/**
 * Starts a server listening, and returns the port that it got. If you don't pass a host, it listens on every IPv6 and
 * IPv4 address, or just on IPv4 if the machine has no IPv6.
 *
 * @category combinators
 * @since 0.1.0
 */
export const bind = (
  server: StreamServer,
  host: string | undefined,
  port: number
): Effect.Effect<number, TransportReason> =>
  Effect.suspend(() => {
    // With a host, `listen` would throw in a later tick, where nothing can catch it.
    if (isNetworkDenied()) return Effect.fail(networkDenied())
    if (host === undefined) return bindAddress(server, host, port)
    return Effect.flatMap(Effect.mapError(listenAddressOf(host), openReason), (ip) => bindAddress(server, ip, port))
  })

const bindAddress: typeof bind = (server, host, port) =>
  Effect.callback((resume) => {
    const refused = (error: Error) => {
      const reason = openReason(error)
      const noneLeft = port === 0 && reason._tag === "AddressInUse"
      resume(Effect.fail(noneLeft ? new AddressInUse({ anyPort: true }) : reason))
    }
    server.once("error", refused)
    // Otherwise workers of node:cluster would share the port, and several nodes would have the same address.
    server.listen({ ...(host !== undefined && { host }), port, exclusive: true }, () => {
      server.off("error", refused)
      const bound = server.address()
      resume(Effect.succeed(typeof bound === "object" && bound !== null ? bound.port : port))
    })
    // With a host, the server begins to listen in a later tick, even if it was closed in between.
    return Effect.sync(() => server.once("listening", () => server.close()))
  })

/**
 * The properties that `gather` needs from an incoming socket.
 *
 * @category models
 * @since 0.1.0
 */
export interface IncomingSocket extends Incoming {
  readonly remotePort?: number | undefined
  readonly localAddress?: string | undefined
  readonly localPort?: number | undefined
  on(event: "error", listener: (error: Error) => void): unknown
  once(event: "close", listener: () => void): unknown
}

/**
 * The options that you pass to `gather`.
 *
 * @category models
 * @since 0.1.0
 */
export interface Gathering<Socket extends IncomingSocket> {
  readonly server: {
    on(event: "connection" | "secureConnection", listener: (socket: Socket) => void): unknown
    on(event: "tlsClientError", listener: (error: Error, socket: Socket) => void): unknown
  }
  readonly backlog: Backlog
  readonly notices: Notices
  /** `true` if the server comes from `node:tls`. */
  readonly secure: boolean
  /** How long a connection's handshakes may take, in milliseconds. Pass `undefined` for no limit. */
  readonly deadline: number | undefined
  /** Called for each connection once its TLS handshake has finished. */
  readonly admit: (pending: Pending, socket: Socket) => void
}

/**
 * Adds a server's incoming connections to the backlog, and passes each one to `admit` once its TLS handshake has
 * finished.
 *
 * @category combinators
 * @since 0.1.0
 */
export const gather = <Socket extends IncomingSocket>(gathering: Gathering<Socket>): void => {
  const { server, backlog, notices, secure } = gathering
  const handshaking = new Map<string, Pending>()
  server.on("connection", (socket) => {
    // A connection that has already been reset, such as a peer's TCP probe, must not push another one out of the
    // backlog.
    if (socket.remoteAddress === undefined && socket.localPort !== undefined) {
      socket.destroy()
      return notices.dropped(gathering.deadline === undefined ? "cut" : "handshake")
    }
    const pending = backlog.add(socket)
    // The listener was closed while the kernel was passing on this connection.
    if (backlog.closed) return backlog.drop(pending, "closing")
    if (gathering.deadline !== undefined) {
      // The timer is unreferenced, because it is up to the socket whether the process stays alive.
      const deadline = setTimeout(() => {
        if (pending.wire === undefined) backlog.drop(pending, "handshake")
      }, gathering.deadline).unref()
      socket.once("close", () => {
        clearTimeout(deadline)
        if (pending.wire === undefined) backlog.drop(pending, pending.reason)
      })
    }
    if (!secure) return gathering.admit(pending, socket)
    socket.on("error", ignore)
    const key = endpoints(socket)
    handshaking.set(key, pending)
    socket.once("close", () => {
      if (handshaking.get(key) === pending) handshaking.delete(key)
    })
  })
  server.on("tlsClientError", (error, socket) => {
    notices.handshakeError(error, socket.remoteAddress)
    // Node leaves the socket open when a handshake times out.
    socket.destroy()
  })
  server.on("secureConnection", (socket) => {
    socket.on("error", ignore)
    const key = endpoints(socket)
    const pending = handshaking.get(key)
    handshaking.delete(key)
    if (pending === undefined || socket.remoteAddress === undefined) return void socket.destroy()
    pending.isSecured = true
    gathering.admit(pending, socket)
  })
}

/** Ignores an error, which would otherwise end the process. The `close` event that follows is handled. */
const ignore = (): void => {}

/** Identifies a connection by its addresses, because Node does not expose the TCP socket under a TLS socket. */
const endpoints = (socket: IncomingSocket): string =>
  `${socket.remoteAddress} ${socket.remotePort} ${socket.localAddress} ${socket.localPort}`

/**
 * Hands a connection that is ready for frames to the backlog, so that `accept` can return it. If the socket fails
 * first, the connection is dropped.
 *
 * @category combinators
 * @since 0.1.0
 */
export const enqueue = (
  backlog: Backlog,
  pending: Pending,
  socket: Incoming & { once(event: "close" | "data", listener: () => void): unknown },
  wire: Wire
): void => {
  socket.once("data", () => backlog.heard(pending))
  socket.once("close", () => {
    if (wire.cut) backlog.drop(pending, "cut")
  })
  backlog.ready(pending, socket, wire)
}

/**
 * Creates the `accept` effect for a listener that gets its connections from a backlog.
 *
 * @category constructors
 * @since 0.1.0
 */
export const acceptFrom = (backlog: Backlog, listener: Remote, notices: Notices): Listener["accept"] =>
  Effect.uninterruptibleMask((restore) => {
    const next: Effect.Effect<Connection, TransportError, Scope.Scope> = Effect.suspend(() => {
      const wire = backlog.take()
      if (wire !== undefined) {
        notices.accepted()
        wire.open()
        return Effect.as(
          Effect.addFinalizer(() => wire.close),
          wire.connection
        )
      }
      if (backlog.closed) return Effect.fail(failure(listener, new Closed({})))
      return Effect.flatMap(restore(backlog.changed), () => next)
    })
    return next
  })
