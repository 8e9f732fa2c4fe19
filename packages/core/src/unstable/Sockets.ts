/**
 * The parts that `StreamTransport.make` is built from: options, TLS, framing and the queue of incoming connections.
 * Only gc's own packages may use this module.
 *
 * @since 0.5.0
 */
export { advertised, advertising } from "../sockets/internal/advertised.ts"
export { Backlog } from "../sockets/internal/backlog.ts"
export { remoteOf } from "../sockets/internal/byteStream.ts"
export { certificateProblems } from "../sockets/internal/certificateProblems.ts"
export { streamReason } from "../sockets/internal/errors.ts"
export { followFiles } from "../sockets/internal/followFiles.ts"
export { readAdvertise } from "../sockets/internal/hostOptions.ts"
export { bind, enqueue } from "../sockets/internal/incoming.ts"
export { Notices } from "../sockets/internal/notices.ts"
export {
  type Checked,
  entry,
  isPems,
  options,
  type Pems,
  read,
  resolve,
  settingsOf,
  type StreamSettings,
  wrong
} from "../sockets/internal/options.ts"
export { pemFileText } from "../sockets/internal/pem.ts"
export { modeOf, proven, provePlain, type Streams } from "../sockets/internal/streams.ts"
export { checkTls, readTls } from "../sockets/internal/tlsFiles.ts"
export { certificateNames, hasCertificates, mtlsMode, pemsOf, type Proof } from "../sockets/internal/tlsModes.ts"
export { listenerOf } from "../sockets/internal/transport.ts"
export { Wire } from "../sockets/internal/wire.ts"
