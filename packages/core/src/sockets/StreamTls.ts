/**
 * TLS helpers for writing a transport. They build the TLS options for pre-shared keys and certificates, work out how a
 * connection has authenticated, and load certificate files.
 *
 * @since 0.1.0
 */
export type {
  /** @deprecated Only `certificateNames` uses this type. */
  CertificateNames
} from "../protocol/handshake/certificates.ts"
export { type CertificateProblem, certificateProblems } from "./internal/certificateProblems.ts"
export { followFiles } from "./internal/followFiles.ts"
export { pemText } from "./internal/pem.ts"
export { checkTls, readTls } from "./internal/tlsFiles.ts"
export {
  /** @deprecated Use `mtlsMode`, whose proof contains the names in the peer's certificate. */
  certificateNames,
  hasCertificates,
  mtlsMode,
  pemsOf,
  type Proof,
  /** @deprecated Use `StreamTransport.make`, which sets up TLS for you. */
  pskMode,
  type TlsFiles,
  type TlsMaterial,
  type TlsMode,
  type TlsStream,
  /** @deprecated Use `StreamTransport.make`, which sets up TLS for you. */
  unusable
} from "./internal/tlsModes.ts"
