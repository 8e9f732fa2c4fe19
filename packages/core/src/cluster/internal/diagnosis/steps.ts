import * as Cause from "effect/Cause"
import type { DiagnosisReason, DiagnosisStep } from "../../../errors/internal/diagnosis.ts"
import { errorMessage } from "../../../safeguards/internal/errorText.ts"
import { codeName, codes, isRejectCode } from "../../../protocol/handshake/decisions.ts"
import * as Reason from "../../../errors/internal/reasons.ts"
import type { LinkProof, SecurityMode } from "../../../transport/Transport.ts"
import { type SecurityFailed, TransportError } from "../../../errors/TransportError.ts"

type StepName = DiagnosisStep["step"]

/** A step that succeeded. */
export const done = (step: StepName, detail: string): DiagnosisStep => ({ step, ok: true, detail })

/** A step that failed for this reason. `seen` is what was observed, such as an error code. */
export const broken = (step: StepName, reason: Reason.Reason, seen?: string): DiagnosisStep => ({
  step,
  ok: false,
  reason: Reason.codeOf(reason) as DiagnosisReason,
  ...Reason.explain(reason, seen)
})

/** A step that failed with this error, whose message is more specific than the reason. */
export const brokenBy = (step: StepName, reason: Reason.Reason, error: unknown): DiagnosisStep => {
  // Use the reason's message, which leaves out the transport and the address, because the diagnosis already shows them.
  const detail = error instanceof TransportError ? error.reason.message : errorMessage(error)
  return { ...broken(step, reason), detail }
}

/** The successful "connect" step. Something accepted the connection, though we don't know yet whether it is gc. */
export const connectDone = done("connect", "the connection was accepted")

/** The steps of a failed dial. `protocol` is that of the address. */
export const dialFailed = (
  mode: SecurityMode,
  protocol: string,
  cause: Cause.Cause<TransportError>
): ReadonlyArray<DiagnosisStep> => {
  const error = Cause.squash(cause)
  const reason = error instanceof TransportError ? error.reason : undefined
  switch (reason?._tag) {
    case "HostUnknown":
      return [broken("connect", "host_unknown", reason.code)]
    case "Refused":
      return [broken("connect", "refused")]
    case "Unreachable":
      return [broken("connect", "no_connection", reason.code)]
    case "ConnectTimeout":
      return reason.taken === true
        ? [connectDone, noAnswer("secure")]
        : [broken("connect", "no_answer", `no response within ${reason.millis} ms`)]
    case "SecurityFailed":
      return [connectDone, tlsFailed(mode, reason)]
    case "UpgradeRefused":
      return [connectDone, { step: "secure", ok: false, reason: "upgrade_refused", ...reason.explanation }]
    case "Reset":
    case "Closed":
      // The peer refuses a certificate after the TLS handshake: over TCP by closing, and with WebSockets while it is asked for the upgrade.
      return mode === "mtls" && (reason._tag === "Closed" || protocol === "ws" || protocol === "wss")
        ? [connectDone, broken("secure", "own_certificate_refused")]
        : [connectDone, broken("secure", "hung_up")]
    case "PlaintextRefused":
      return [broken("secure", "plaintext_refused")]
    case "ProtocolUnsupported":
      return mode === "plain" && (protocol === "tls" || protocol === "wss")
        ? [broken("secure", "tls_expected")]
        : [broken("connect", "no_transport", `supported protocols: ${reason.supported.join(", ") || "none"}`)]
    case "TransportFailed":
      if (reason.taken === true) return [connectDone, brokenBy("secure", "no_gc_node", error)]
  }
  return [brokenBy("connect", "no_connection", error)]
}

/**
 * Describes a failed TLS handshake as a diagnosis step. With mTLS, "nothing in common" means that the peer has no
 * certificate.
 */
const tlsFailed = (mode: SecurityMode, { detail, problem }: SecurityFailed): DiagnosisStep => {
  if (problem === "nothing_in_common" && mode === "mtls") return broken("secure", "certificate_missing")
  const step = { ...broken("secure", problem ?? "tls_failed"), detail }
  return problem === "certificate_name" ? { ...step, reason: "certificate_refused" } : step
}

/** The step at which the peer closed the connection, or sent something other than frames of gc. */
export const unintelligible = (step: StepName, proof: LinkProof, error: unknown): DiagnosisStep => {
  const reason = error instanceof TransportError ? error.reason : undefined
  if (reason?._tag === "FrameTooLarge") {
    if (speaksTls(reason.declared)) return broken(step, "tls_expected")
    const found = firstText(reason.declared)
    if (found !== undefined) return broken(step, "no_gc_node", found)
  }
  if (reason?._tag !== "Closed" && reason?._tag !== "Reset") return brokenBy(step, "no_gc_node", error)
  if (reason._tag === "Closed" && reason.detail !== undefined) return broken(step, "hung_up", reason.detail)
  // With TLS 1.3, the dialing node completes its handshake before the peer has verified its certificate.
  return broken(step, proof._tag === "Mtls" && step === "hello" ? "own_certificate_refused" : "hung_up")
}

/** Whether the first four bytes from the peer, read as the length of a frame, begin a TLS record. */
const speaksTls = (length: number): boolean => length >>> 16 === 0x1503 || length >>> 16 === 0x1603

/** Quotes the first four bytes from the peer, which were read as the length of a frame; `undefined` unless they are printable. */
export const firstText = (length: number): string | undefined => {
  const bytes = [24, 16, 8, 0].map((shift) => (length >>> shift) & 0xff)
  if (!bytes.every((byte) => byte >= 0x20 && byte < 0x7f)) return undefined
  return `its reply starts with ${JSON.stringify(String.fromCharCode(...bytes))}`
}

/** The step at which the peer sent nothing within the timeout. */
export const noAnswer = (step: StepName): DiagnosisStep => broken(step, "hangs", "no response within 5 s")

/**
 * Translates the code of a refused handshake into a reason. `challenged` means that the peer answered HELLO with
 * CHALLENGE. The cookie labels and security modes then match, so `auth_failed` means that the cookies differ.
 */
export const refusalReason = (code: number, challenged: boolean): Reason.Reason =>
  challenged && code === codes.auth_failed ? "wrong_cookie" : (codeName(code) ?? "unknown")

/**
 * Describes a refusal before authentication as a diagnosis step. A code that gc never sends means that the peer isn't
 * gc.
 */
export const rejection = (code: number, challenged: boolean): DiagnosisStep => {
  const isOfNode = code !== codes.malformed && isRejectCode(code)
  const reason = isOfNode ? refusalReason(code, challenged) : "no_gc_node"
  return broken(challenged ? "authenticate" : "hello", reason, codeName(code) ?? String(code))
}

/** The step at which the authenticated peer `name` admitted or refused this node or observer. */
export const admission = (code: number, name: string, observer: boolean): DiagnosisStep => {
  if (code === codes.already_connected) return done("admit", `${name} already has a link to this node`)
  if (code === codes.name_mismatch) return broken("admit", "another_node", name)
  if (code === codes.too_many_peers && observer) return broken("admit", "too_many_observers")
  return broken("admit", codeName(code) ?? "unknown", codeName(code) ?? String(code))
}
