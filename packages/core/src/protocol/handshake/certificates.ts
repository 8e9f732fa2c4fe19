import { isSameHost } from "../wire/hosts.ts"
import { hostOf, isSameName } from "../wire/names.ts"

/** The subject alternative names in a peer's certificate, grouped by type. */
export interface CertificateNames {
  readonly dns: ReadonlyArray<string>
  readonly ip: ReadonlyArray<string>
  readonly uri: ReadonlyArray<string>
}

/**
 * Whether a certificate belongs to a node (GC/1 section 3). It needs a DNS or IP name equal to the host of the node's
 * name, or the URI `gc:` followed by that name. Wildcards do not match.
 */
export const certifies = (names: CertificateNames, node: string): boolean => {
  const host = hostOf(node)
  return (
    names.uri.some((uri) => uri.startsWith("gc:") && isSameName(uri.slice(3), node)) ||
    names.dns.some((name) => isSameHost(name, host)) ||
    names.ip.some((address) => isSameHost(address, host))
  )
}
