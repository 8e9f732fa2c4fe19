import { X509Certificate } from "node:crypto"

const block = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g

/** The maximum length of a chain that is checked, because the peer chooses the length. */
const maxChain = 10

/**
 * Returns a function that checks whether one of these roots has issued a certificate, directly or through
 * intermediates. TLS has already accepted the certificate, but the app's server may trust more authorities than the
 * cluster does.
 *
 * @internal
 */
export const issuedBy = (pems: string | ReadonlyArray<string>): ((peer: X509Certificate | undefined) => boolean) => {
  const roots = [pems]
    .flat()
    .flatMap((pem) => pem.match(block) ?? [])
    .map((pem) => new X509Certificate(pem))
  const isIssuer = (issuer: X509Certificate, of: X509Certificate): boolean =>
    of.checkIssued(issuer) && of.verify(issuer.publicKey)
  return (peer) => {
    let certificate = peer
    for (let length = 0; certificate !== undefined && length < maxChain; length++) {
      const current = certificate
      if (roots.some((root) => isIssuer(root, current))) return true
      const next: X509Certificate | undefined = current.issuerCertificate
      certificate = next !== undefined && isIssuer(next, current) ? next : undefined
    }
    return false
  }
}
