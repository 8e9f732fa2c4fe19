import { generateKeyPairSync, sign } from "node:crypto"
import { fallbackName } from "../../protocol/handshake/fallback.ts"

/** A certificate and its private key in PEM format, and the certificate in DER. */
export interface FallbackCertificate {
  readonly cert: string
  readonly key: string
  readonly raw: Uint8Array
}

/** Encodes a value of ASN.1 in DER. A string stands for bytes in hexadecimal digits. */
const der = (tag: number, ...parts: ReadonlyArray<Uint8Array | string>): Buffer => {
  const body = Buffer.concat(parts.map((part) => (typeof part === "string" ? Buffer.from(part, "hex") : part)))
  const { length } = body
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255]
  return Buffer.concat([Buffer.from([tag, ...size]), body])
}

/** Creates a self-signed certificate (RFC 5280) for a new P-256 key. `node:crypto` can read certificates only. */
const create = (): FallbackCertificate => {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "prime256v1" })
  const version3 = "a003020102"
  const serial1 = "020101"
  const ecdsaWithSha256 = "300a06082a8648ce3d040302"
  const commonName = "0603550403"
  const subjectAltName = "0603551d11"
  const host = Buffer.from(fallbackName)
  const name = der(0x30, der(0x31, der(0x30, commonName, der(0x0c, host))))
  const always = der(0x30, der(0x17, Buffer.from("700101000000Z")), der(0x18, Buffer.from("99991231235959Z")))
  const extensions = der(0xa3, der(0x30, der(0x30, subjectAltName, der(0x04, der(0x30, der(0x82, host))))))
  const key = publicKey.export({ type: "spki", format: "der" })
  const body = der(0x30, version3, serial1, ecdsaWithSha256, name, always, name, key, extensions)
  const raw = der(0x30, body, ecdsaWithSha256, der(0x03, "00", sign("sha256", body, privateKey)))
  const lines = raw.toString("base64").replace(/.{1,64}/g, "$&\n")
  return {
    cert: `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`,
    key: String(privateKey.export({ type: "pkcs8", format: "pem" })),
    raw
  }
}

let own: FallbackCertificate | undefined

/** The certificate of this process, which is created when it is first needed. It has nothing to do with the cookie. */
export const fallbackCertificate = (): FallbackCertificate => (own ??= create())
