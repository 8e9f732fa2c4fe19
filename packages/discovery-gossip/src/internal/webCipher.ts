/** ChaCha20-Poly1305 from WebCrypto, for Bun, whose `node:crypto` lacks that cipher. Unlike that one, it is asynchronous. */
import type { BeaconParts } from "./protocol/beacon.ts"
import type { DecryptedBeacon, EncryptedBeacon } from "./protocol/beaconReceiver.ts"
import { getCiphers, subtle } from "node:crypto"

const name = "ChaCha20-Poly1305"

/** The types of Node.js 22 don't know this format of a key yet. */
const keyFormat = "raw-secret" as "raw"

/** Whether `node:crypto` has the cipher of beacons. */
export const hasNodeCipher = (): boolean => getCiphers().includes("chacha20-poly1305")

const apply = async (
  use: "encrypt" | "decrypt",
  { content, head, nonce }: BeaconParts,
  key: Uint8Array
): Promise<Uint8Array> => {
  const imported = await subtle.importKey(keyFormat, key, name, false, [use])
  return new Uint8Array(await subtle[use]({ name, iv: nonce, additionalData: head }, imported, content))
}

/** Whether WebCrypto has the cipher of beacons. */
export const hasWebCipher = (): Promise<boolean> =>
  subtle.importKey(keyFormat, new Uint8Array(32), name, false, ["encrypt"]).then(
    () => true,
    () => false
  )

/** Encrypts a beacon, and returns the whole packet. */
export const encrypt = async (parts: BeaconParts, key: Uint8Array): Promise<Uint8Array> =>
  Buffer.concat([parts.head, await apply("encrypt", parts, key)])

/** Decrypts a beacon. Returns `undefined` if its tag matches none of the keys. */
export const decrypt = async ({ keys, parts }: EncryptedBeacon): Promise<DecryptedBeacon | undefined> => {
  for (const key of keys) {
    const content = await apply("decrypt", parts, key).catch(() => undefined)
    if (content !== undefined) return { content, key }
  }
  return undefined
}
