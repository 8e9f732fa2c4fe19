/**
 * The parts that `StreamTransport.make` is built from: options, TLS, framing and the queue of incoming connections. Only gc's
 * own packages may use this module.
 *
 * @since 0.5.0
 */
export { advertised, advertising } from "../internal/advertised.ts"
export { Backlog } from "../internal/backlog.ts"
export { remoteOf } from "../internal/byteStream.ts"
export { type CertificateProblem, certificateProblems } from "../internal/certificateProblems.ts"
export { streamReason } from "../internal/errors.ts"
export { followFiles } from "../internal/followFiles.ts"
export { readAdvertise } from "../internal/hostOptions.ts"
export { bind, enqueue } from "../internal/incoming.ts"
export { Notices } from "../internal/notices.ts"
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
} from "../internal/options.ts"
export { pemText } from "../internal/pem.ts"
export { modeOf, proven, provePlain, type Streams } from "../internal/streams.ts"
export { checkTls, readTls } from "../internal/tlsFiles.ts"
export { certificateNames, hasCertificates, mtlsMode, pemsOf, type Proof } from "../internal/tlsModes.ts"
export { listenerOf } from "../internal/transport.ts"
export { Wire } from "../internal/wire.ts"
