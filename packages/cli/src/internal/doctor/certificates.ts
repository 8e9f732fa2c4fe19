import * as Findings from "@gc/core/unstable/Findings"
import * as Sockets from "@gc/core/unstable/Sockets"
import { createPrivateKey, X509Certificate } from "node:crypto"
import { isIP } from "node:net"
import { messageOf } from "../failure.ts"
import type { Finding } from "./finding.ts"

/** The files of an mTLS transport and their contents. `node` is absent if the configuration names no node. */
export interface Material {
  readonly certFile: string
  readonly keyFile: string
  readonly caFile: string
  readonly cert: string
  readonly key: string
  readonly ca: string
  readonly node: string | undefined
}

const day = 86_400_000

/**
 * A certificate causes a warning if it expires within this time and is in the last quarter of its lifetime. Automatic
 * renewal has normally happened by then.
 */
const soon = 14 * day

const blocks = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g

const readAll = (pem: string): ReadonlyArray<X509Certificate> =>
  (pem.match(blocks) ?? []).map((block) => new X509Certificate(block))

/** Reads the certificates of a file, or returns a finding if it has none. */
const certificatesOf = (path: string, pem: string): ReadonlyArray<X509Certificate> | Finding => {
  try {
    const found = readAll(pem)
    return found.length > 0 ? found : Findings.failed("tls", path, "no_certificate")
  } catch (error) {
    return Findings.failed("tls", path, "no_certificate", messageOf(error))
  }
}

const isFinding = (value: ReadonlyArray<X509Certificate> | Finding): value is Finding => "status" in value

const date = (text: string): string => new Date(text).toISOString().slice(0, 10)

const endsSoon = (path: string, what: string, certificate: X509Certificate, now: number): Finding | undefined => {
  const from = Date.parse(certificate.validFrom)
  const to = Date.parse(certificate.validTo)
  if (to < now || to > now + Math.min(soon, (to - from) / 4)) return undefined
  return Findings.warning("tls", path, "certificate_ends_soon", `${what}, on ${date(certificate.validTo)}`)
}

const keyFits = ({ certFile, key, keyFile }: Material, leaf: X509Certificate): Finding | undefined => {
  try {
    return leaf.checkPrivateKey(createPrivateKey(key))
      ? undefined
      : Findings.failed("tls", keyFile, "key_mismatch", certFile)
  } catch {
    return Findings.failed("tls", keyFile, "key_unreadable")
  }
}

/** Checks that the certificate is for this node: it needs its host as a DNS or IP name, or the URI `gc:` and the node name. */
const checkCertifiedName = ({ certFile, node }: Material, leaf: X509Certificate): Finding | undefined => {
  if (node === undefined) return undefined
  const host = node.slice(node.indexOf("@") + 1)
  const alternatives = leaf.subjectAltName ?? ""
  const matches =
    (isIP(host) === 0
      ? leaf.checkHost(host, { wildcards: false, subject: "never" }) !== undefined
      : leaf.checkIP(host) !== undefined) || alternatives.split(", ").includes(`URI:gc:${node}`)
  if (matches) return undefined
  const seen = alternatives === "" ? "no names (subjectAltName)" : alternatives
  const wanted = isIP(host) === 0 ? `DNS:${host}` : `IP:${host}`
  return Findings.failed(
    "tls",
    certFile,
    "certificate_name",
    `it contains ${seen}, but needs ${wanted} or URI:gc:${node}`
  )
}

/** Checks the certificate of this node as other nodes will, and its key. */
export const checkCertificates = (material: Material, now: number): ReadonlyArray<Finding> => {
  const chain = certificatesOf(material.certFile, material.cert)
  const roots = certificatesOf(material.caFile, material.ca)
  const unreadable = [chain, roots].filter(isFinding)
  if (isFinding(chain) || isFinding(roots)) return unreadable
  const [leaf] = chain
  if (leaf === undefined) return []
  const { certFile } = material
  const problems = [
    ...Sockets.certificateProblems(material, now).map(({ part, reason, seen }) =>
      Findings.failed("tls", material[`${part}File`], reason, seen)
    ),
    endsSoon(certFile, "the certificate", leaf, now),
    ...roots
      .filter((root) => root.fingerprint256 !== leaf.fingerprint256 && chain.some((each) => each.checkIssued(root)))
      .map((root) => endsSoon(material.caFile, "the root certificate", root, now)),
    keyFits(material, leaf),
    checkCertifiedName(material, leaf)
  ].filter((each) => each !== undefined)
  if (problems.some(({ status }) => status === "failed")) return problems
  const until =
    `the certificate is valid until ${date(leaf.validTo)}, was issued by a root in ${material.caFile}, and ` +
    "matches its key"
  const whose = material.node === undefined ? "" : `; it identifies ${material.node}`
  return [...problems, Findings.ok("tls", certFile, until + whose)]
}
