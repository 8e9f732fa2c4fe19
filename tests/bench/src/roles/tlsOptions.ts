/** The TLS options of gc with the security `psk`, for the subjects that use bare `node:tls`. */
import type { ConnectionOptions, TlsOptions } from "node:tls"

const common = { minVersion: "TLSv1.3", ciphers: "TLS_AES_128_GCM_SHA256", ecdhCurve: "X25519:P-256" } as const

/** `secret` is the pre-shared key in hexadecimal. */
export const serverOptions = (secret: string): TlsOptions => ({
  ...common,
  pskCallback: () => Buffer.from(secret, "hex")
})

export const clientOptions = (secret: string): ConnectionOptions => ({
  ...common,
  pskCallback: () => ({ psk: Buffer.from(secret, "hex"), identity: "bench" }),
  checkServerIdentity: () => undefined
})
