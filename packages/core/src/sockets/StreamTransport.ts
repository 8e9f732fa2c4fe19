/**
 * Helps you write a transport that runs over sockets. `make` builds a complete transport, and both `@gc/transport-tcp`
 * and `@gc/transport-ws` use it. The other exports are its building blocks, which handle framing with backpressure, the
 * queue of incoming connections, errors, metrics and logging.
 *
 * @since 0.1.0
 */
export { Backlog, type Incoming, type Pending } from "./internal/backlog.ts"
export { type ByteStream, type Remote, remoteOf } from "./internal/byteStream.ts"
export {
  /** @deprecated Use `make`, which does this for you. */
  dialed,
  type DialedSocket
} from "./internal/dialing.ts"
export {
  /** @deprecated Use `openReason` to find out why a socket could not be opened. */
  errorCode,
  /** @deprecated Use `make` or `Wire`, which report the errors of a connection for you. */
  failure,
  openReason,
  /** @deprecated Use `make` or `Wire`, which report the errors of a connection for you. */
  streamReason
} from "./internal/errors.ts"
export {
  /** @deprecated Use `openReason` to find out why a socket could not be opened. */
  isCertificateError
} from "../errors/internal/tlsCodes.ts"
export {
  /** @deprecated Use `make`, which does this for you. */
  acceptFrom,
  /** @deprecated Use `make`, which does this for you. */
  bind,
  /** @deprecated Use `make`, which does this for you. */
  boundHost,
  enqueue,
  /** @deprecated Use `make`, which does this for you. */
  gather,
  type Gathering,
  type IncomingSocket,
  type StreamServer
} from "./internal/incoming.ts"
export type { ConnectTcp, KnockingSocket } from "./internal/knock.ts"
export { type DropReason, Notices } from "./internal/notices.ts"
export {
  type ConnectingSocket,
  /** @deprecated Use `make`, which does this for you. */
  connectTo,
  type DialOptions,
  /** @deprecated Use `make`, which does this for you. */
  makeStreams,
  modeOf,
  type OpeningSocket,
  proven,
  provePlain,
  type SocketOptions,
  /** @deprecated Use `make`, which does this for you. */
  socketOptions,
  type StreamMakers,
  type StreamNames,
  type Streams
} from "./internal/streams.ts"
export { type Framing, listenerOf, make, type Sockets } from "./internal/transport.ts"
export { Wire } from "./internal/wire.ts"
