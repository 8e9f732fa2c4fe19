import * as Effect from "effect/Effect"
import type { X509Certificate } from "node:crypto"
import { certifies } from "../../protocol/handshake/certificates.ts"
import * as Reason from "../../errors/internal/reasons.ts"
import { readCertificates } from "./certificates.ts"
import { pemText } from "./pem.ts"
import { certificateNames, pemsOf, type TlsMaterial } from "./tlsModes.ts"

/**
 * A problem that will make peers reject a certificate. Pass its `reason` and `seen` to `Reason.explain`.
 *
 * @category models
 * @since 0.1.0
 */
export interface CertificateProblem {
  readonly reason:
    | "certificate_expired"
    | "certificate_not_yet_valid"
    | "certificate_foreign"
    | "certificate_usage"
    | "certificate_name"
  /** Which part of the `tls` option the problem is in. */
  readonly part: "cert" | "ca"
  readonly seen: string
}

const usages = { "1.3.6.1.5.5.7.3.1": "serverAuth", "1.3.6.1.5.5.7.3.2": "clientAuth" }

const quoted = (name = ""): string => `"${name.replaceAll("\n", ", ").slice(0, 200)}"`

const isCurrent = ({ validFromDate, validToDate }: X509Certificate, now: number): boolean =>
  validFromDate.getTime() <= now && now <= validToDate.getTime()

const isIssuer = (issuer: X509Certificate, of: X509Certificate): boolean =>
  (issuer.ca || issuer.subject === issuer.issuer) && of.checkIssued(issuer) && of.verify(issuer.publicKey)

/**
 * Whether a certificate is a trusted, self-signed root. OpenSSL doesn't trust an intermediate certificate without its
 * root.
 */
const isRoot = (certificate: X509Certificate, roots: ReadonlyArray<X509Certificate>): boolean =>
  certificate.subject === certificate.issuer && roots.some((root) => root.raw.equals(certificate.raw))

/**
 * Finds the problems that would make a peer with the same `ca` reject a certificate in `mtls` mode. It checks the dates
 * and key usages of the whole chain, and who issued it. If you pass `node`, it also checks that the certificate is
 * valid for that name.
 *
 * `now` is in milliseconds since 1970. If `cert` contains no certificate at all, no problems are reported.
 *
 * @category conversions
 * @since 0.1.0
 */
export const certificateProblems = (
  { ca, cert }: Pick<TlsMaterial, "ca" | "cert">,
  now: number,
  node?: string
): ReadonlyArray<CertificateProblem> => {
  const [leaf, ...intermediates] = readCertificates(pemText(cert)) ?? []
  const roots = [pemsOf(ca)].flat().flatMap((text) => readCertificates(text) ?? [])
  const unused = new Set([...roots, ...intermediates])
  const problems: Array<CertificateProblem> = []
  for (let next = leaf; next !== undefined;) {
    const certificate = next
    const { issuer, keyUsage, subject, validFromDate, validToDate } = certificate
    const add = (reason: CertificateProblem["reason"], seen: string) =>
      problems.push({ reason, part: roots.includes(certificate) ? "ca" : "cert", seen: `${quoted(subject)}, ${seen}` })
    if (validToDate.getTime() < now) add("certificate_expired", `on ${validToDate.toISOString()}`)
    if (validFromDate.getTime() > now) add("certificate_not_yet_valid", `from ${validFromDate.toISOString()}`)
    // In Node.js, `keyUsage` is the extended key usage. A certificate without that extension may be used for any
    // purpose.
    const missing = Object.entries(usages).flatMap(([id, name]) => (keyUsage?.includes(id) === false ? [name] : []))
    if (missing.length > 0) add("certificate_usage", `without ${missing.join(" and ")}`)
    if (isRoot(certificate, roots)) break
    unused.delete(certificate)
    // The list may contain both an authority's expired certificate and its renewed one, so prefer one that is valid
    // now.
    const issuers = [...unused].filter((each) => isIssuer(each, certificate))
    next = issuers.find((each) => isCurrent(each, now)) ?? issuers[0]
    if (next === undefined) add("certificate_foreign", `issued by ${quoted(issuer)}`)
  }
  const names = leaf?.subjectAltName ?? ""
  if (leaf !== undefined && node !== undefined && !certifies(certificateNames(names), node)) {
    problems.push({
      reason: "certificate_name",
      part: "cert",
      seen: `it is valid for ${quoted(names)}, but not for ${node}`
    })
  }
  return problems
}

/** Finds only the certificates that have expired or aren't valid yet, which matters in every security mode. */
export const dateProblems: typeof certificateProblems = (material, now) =>
  certificateProblems(material, now).filter(
    ({ reason }) => reason === "certificate_expired" || reason === "certificate_not_yet_valid"
  )

const logged = new WeakMap<TlsMaterial, ReadonlyArray<string>>()

/**
 * Logs the problems of these certificates that the previous call didn't report. They are only warnings, because each
 * peer decides by its own clock and root certificates.
 */
export const warnOfProblems = Effect.fnUntraced(function* (
  material: TlsMaterial,
  problems: ReadonlyArray<CertificateProblem>,
  where: (part: CertificateProblem["part"]) => string
) {
  const before = logged.get(material) ?? []
  logged.set(
    material,
    problems.map(({ seen }) => seen)
  )
  for (const { part, reason, seen } of problems) {
    if (before.includes(seen)) continue
    const text = `${where(part)}: peers will refuse this node, because ${Reason.sentence(reason, seen)}`
    yield* Effect.annotateLogs(Effect.logWarning(text), { reason })
  }
})
