/**
 * Helps you write a transport that runs over sockets. `make` builds a complete transport, and both `@gc/transport-tcp`
 * and `@gc/transport-ws` use it.
 *
 * @since 0.1.0
 */
export type { Pending } from "./internal/backlog.ts"
export type { ByteStream } from "./internal/byteStream.ts"
export { openReason } from "./internal/errors.ts"
export type { ConnectTcp } from "./internal/knock.ts"
export type { DialOptions, SocketOptions, StreamMakers, StreamNames } from "./internal/streams.ts"
export { type Framing, make, type Sockets } from "./internal/transport.ts"
