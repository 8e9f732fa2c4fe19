import * as Option from "effect/Option"
import * as LocalMachine from "../../os/internal/localMachine.ts"
import { errorMessage } from "../../safeguards/internal/errorText.ts"
import { isError } from "../../safeguards/internal/foreign.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import type { KnockResult } from "../../transport/Transport.ts"
import * as Transport from "../../errors/TransportError.ts"
import { isCertificateError, securityProblem, systemCode } from "../../errors/internal/tlsCodes.ts"
import type { Remote } from "./byteStream.ts"

/** Creates a `TransportError` for the connection to a remote address. */
export const failure = ({ text, transport }: Remote, reason: Transport.TransportReason): Transport.TransportError =>
  new Transport.TransportError({ transport, address: text, reason })

const hostUnknown = /^(ENOTFOUND|EAI_)/
const unreachable: ReadonlySet<string> = new Set([
  "EHOSTUNREACH",
  "ENETUNREACH",
  "EHOSTDOWN",
  "ENETDOWN",
  "ENONET",
  "ETIMEDOUT"
])
const resetCodes: ReadonlySet<string> = new Set(["ECONNRESET", "EPIPE", "ECONNABORTED", "ENOTCONN", "ETIMEDOUT"])

/**
 * Picks the error to report when connecting to several addresses of a host has failed. A timeout wins over a refusal,
 * because the address that timed out may still have a listener.
 */
const errorToReport = (error: unknown): unknown => {
  if (!isError(error) || !("errors" in error) || !Array.isArray(error.errors)) return error
  const errors: ReadonlyArray<unknown> = error.errors
  return (
    errors.find((one) => systemCode(one) === "ETIMEDOUT") ??
    errors.find((one) => systemCode(one) === "ECONNREFUSED") ??
    errors[0] ??
    error
  )
}

/** Creates a `SecurityFailed`. `problem` is `undefined` if it is unknown. */
export const insecure = (detail: string, problem: Transport.SecurityProblem | undefined): Transport.SecurityFailed =>
  new Transport.SecurityFailed({ detail, ...(problem !== undefined && { problem }) })

/**
 * Converts the error of a failed TLS handshake into a `SecurityFailed`. If its code says too little, OpenSSL's message
 * is included.
 */
export const tlsReason = (error: Error): Transport.SecurityFailed => {
  const problem = securityProblem(error)
  const words = "reason" in error && typeof error.reason === "string" ? error.reason : error.message
  const isVague = problem === undefined || problem === "certificate_invalid" || problem === "certificate_name"
  const seen = isVague ? `${words}, ${socketErrorCode(error)}` : socketErrorCode(error)
  return insecure(Reason.explain(problem ?? "tls_failed", seen).detail, problem)
}

const isConnectError = (error: unknown): boolean => isError(error) && "syscall" in error && error.syscall === "connect"

/** The reason why sockets cannot be opened under Node's permission model. */
export const networkDenied = (): Transport.TransportFailed =>
  new Transport.TransportFailed({
    detail: "Node's permission model denies this process access to the network; start Node with --allow-net"
  })

const otherReason = (error: unknown, code: string): Transport.TransportReason => {
  // ENOENT: the file of a Unix socket is missing.
  if (code === "ECONNREFUSED" || (code === "ENOENT" && isConnectError(error))) return new Transport.Refused({})
  if (code === "EADDRINUSE") return new Transport.AddressInUse({})
  if (code === "EADDRNOTAVAIL") return new Transport.AddressUnavailable(isConnectError(error) ? { dialed: true } : {})
  if (hostUnknown.test(code)) return new Transport.HostUnknown({ code })
  if (isError(error) && (/^(ERR_SSL_|ERR_TLS_|EPROTO$)/.test(code) || isCertificateError(error))) {
    return tlsReason(error)
  }
  if (code === "ERR_ACCESS_DENIED") return networkDenied()
  if (code === "EACCES") {
    return new Transport.TransportFailed({
      detail:
        "permission denied (EACCES), because the port is below 1024 or a firewall rule forbids it; choose a different port",
      cause: error
    })
  }
  const detail = Option.getOrElse(LocalMachine.shortage(error), () => errorMessage(error))
  return new Transport.TransportFailed({ detail, cause: error })
}

/** Converts an error from a socket's `listen` or `connect` into a `TransportReason`. */
export const openReason = (error: unknown): Transport.TransportReason => {
  const one = errorToReport(error)
  const code = systemCode(one)
  if (unreachable.has(code)) return new Transport.Unreachable({ code })
  if (resetCodes.has(code)) return new Transport.Reset({ code })
  return otherReason(one, code)
}

/** Converts the error of a TCP probe's socket into the probe's result. */
export const knockResult = (error: unknown): KnockResult => {
  const code = systemCode(error)
  return code === "ECONNREFUSED" ? "refused" : unreachable.has(code) ? "unanswered" : "failed"
}

/**
 * Converts the error that broke an open connection into a `TransportReason`. You can pass either an error from Node.js,
 * or a `FrameMalformed` or `Closed` from your transport.
 */
export const streamReason = (error: unknown): Transport.TransportReason => {
  if (error instanceof Transport.FrameMalformed || error instanceof Transport.Closed) return error
  const code = systemCode(error)
  if (resetCodes.has(code) || unreachable.has(code)) return new Transport.Reset({ code })
  return otherReason(error, code)
}

/**
 * Returns the system or OpenSSL code of an error, for use in metrics and logs. It returns `unknown` if the error has no
 * code.
 */
export const socketErrorCode = (error: unknown): string => systemCode(error) || "unknown"
