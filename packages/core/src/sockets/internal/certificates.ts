import { X509Certificate } from "node:crypto"

const certificate = /-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]*-----END \1-----/g

/** Reads the certificates in the result of `pemText`. Returns `undefined` if there is none, or if one is malformed. */
export const readCertificates = (pem: string): ReadonlyArray<X509Certificate> | undefined => {
  try {
    return pem.match(certificate)?.map((text) => new X509Certificate(text))
  } catch {
    return undefined
  }
}

/** The interval between checks for renewed certificates. */
export const renewalInterval = "2 seconds"
