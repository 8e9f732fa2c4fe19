import * as Option from "effect/Option"

/**
 * The stream of bytes that a `Wire` runs over. Sockets from `node:net` and `node:tls` already fit this interface. `end`
 * must write any remaining bytes and then close this side of the stream. `write` must call `done` once the bytes have
 * left the process.
 *
 * @category models
 * @since 0.1.0
 */
export interface ByteStream {
  /** Set this if `write` copies the bytes that it is given. Small frames are then combined into larger writes. */
  readonly copies?: boolean
  /** How many written bytes haven't left the process yet. An encrypted stream holds copies of them. */
  readonly writableLength?: number
  readonly encrypted?: boolean
  readonly closed: boolean
  pause(): unknown
  resume(): unknown
  isPaused(): boolean
  cork(): void
  uncork(): void
  write(bytes: Uint8Array, done?: (error?: Error | null) => void): unknown
  end(): unknown
  destroy(): unknown
  on(event: "data", listener: (chunk: Uint8Array) => void): unknown
  on(event: "error", listener: (error: Error) => void): unknown
  on(event: "end" | "close", listener: () => void): unknown
  once(event: "close", listener: () => void): unknown
}

/**
 * Identifies the other end of a socket, for use in errors, logs and limits.
 *
 * @category models
 * @since 0.1.0
 */
export interface Remote {
  /** The transport's name, as it appears in errors. */
  readonly transport: string
  /** The address as it appears in errors and logs, such as `tcp://127.0.0.1:52114`. */
  readonly text: string
  readonly host: Option.Option<string>
}

const unmapped = (host: string): string => host.replace(/^::ffff:(?=\d+\.\d+\.\d+\.\d+$)/i, "")

/**
 * Describes the other end of a connected socket.
 *
 * @category constructors
 * @since 0.1.0
 */
export const remoteOf = (
  transport: string,
  protocol: string,
  socket: { readonly remoteAddress?: string | undefined; readonly remotePort?: number | undefined }
): Remote => {
  if (socket.remoteAddress === undefined) return { transport, text: `${protocol}://?`, host: Option.none() }
  const host = unmapped(socket.remoteAddress)
  const bracketed = host.includes(":") ? `[${host}]` : host
  return { transport, text: `${protocol}://${bracketed}:${socket.remotePort}`, host: Option.some(host) }
}
