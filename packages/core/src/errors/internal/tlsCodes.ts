import type { SecurityProblem } from "../TransportError.ts"
import { isError } from "../../safeguards/internal/foreign.ts"

/** Returns the system or OpenSSL code of an error, or `""` if it has none. */
export const systemCode = (error: unknown): string => {
  const code = isError(error) && "code" in error ? error.code : undefined
  return typeof code === "string" ? code : ""
}

const certificate =
  /^(ERR_TLS_CERT_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|INVALID_|HOSTNAME_MISMATCH|PATH_LENGTH_)/

/** Checks whether a TLS handshake failed because of the peer's certificate. */
export const isCertificateError = (error: unknown): boolean => certificate.test(systemCode(error))

/**
 * Maps the error codes of OpenSSL and Node.js to security problems, and the first match wins. Codes with `ALERT` were
 * reported by the peer, and the others were found by this node.
 */
const tlsCodes: ReadonlyArray<readonly [code: RegExp, problem: SecurityProblem]> = [
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST/, "no_tls"],
  [/ALERT_(DECRYPT_ERROR|ILLEGAL_PARAMETER)|BINDER_DOES_NOT_VERIFY/, "wrong_key"],
  [/ALERT_HANDSHAKE_FAILURE|NO_SUITABLE_SIGNATURE_ALGORITHM|NO_SHARED_CIPHER/, "nothing_in_common"],
  [/NO_APPLICATION_PROTOCOL|ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/, "other_protocol"],
  [/ALERT_CERTIFICATE_REQUIRED/, "certificate_required"],
  [/ALERT_CERTIFICATE_EXPIRED/, "own_certificate_expired"],
  [/ALERT_(UNKNOWN_CA|(BAD|UNSUPPORTED)_CERTIFICATE|CERTIFICATE_(UNKNOWN|REVOKED))/, "own_certificate_refused"],
  [/^CERT_HAS_EXPIRED$/, "certificate_expired"],
  [/^CERT_NOT_YET_VALID$/, "certificate_not_yet_valid"],
  [/^(ERR_TLS_CERT_ALTNAME_|HOSTNAME_MISMATCH$)/, "certificate_name"],
  [/UNABLE_TO_(VERIFY|GET_ISSUER)|SELF_SIGNED|^CERT_(UNTRUSTED|SIGNATURE)/, "certificate_untrusted"],
  [certificate, "certificate_invalid"]
]

/** The problem behind a code of OpenSSL or Node; `undefined` for an unknown one. */
export const problemOfCode = (code: string): SecurityProblem | undefined =>
  tlsCodes.find(([pattern]) => pattern.test(code))?.[1]

/** The problem behind an error of Node that ended a TLS handshake; `undefined` for an unknown one. */
export const securityProblem = (error: unknown): SecurityProblem | undefined => problemOfCode(systemCode(error))
