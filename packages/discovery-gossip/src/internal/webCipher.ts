/** ChaCha20-Poly1305 from WebCrypto, for Bun, whose `node:crypto` lacks that cipher. Unlike that one, it is asynchronous. */
import type { BeaconParts } from "./protocol/beacon.ts"
import type { DecryptedBeacon, EncryptedBeacon } from "./protocol/beaconReceiver.ts"
import { getCiphers, subtle } from "node:crypto"

const name = "ChaCha20-Poly1305"

/** Whether `node:crypto` has the cipher of beacons. */
export const hasNodeCipher = (): boolean => getCiphers().includes("chacha20-poly1305")

/** WebCrypto's types exclude shared memory, which neither packets nor keys use. */
const unshared = (bytes: Uint8Array): Uint8Array<ArrayBuffer> => bytes as Uint8Array<ArrayBuffer>

const apply = async (
  use: "encrypt" | "decrypt",
  { content, head, nonce }: BeaconParts,
  key: Uint8Array
): Promise<Uint8Array> => {
  const imported = await subtle.importKey("raw-secret", unshared(key), name, false, [use])
  const algorithm = { name, iv: unshared(nonce), additionalData: unshared(head) }
  return new Uint8Array(await subtle[use](algorithm, imported, unshared(content)))
}

/** Whether WebCrypto has the cipher of beacons. */
export const hasWebCipher = (): Promise<boolean> =>
  subtle.importKey("raw-secret", new Uint8Array(32), name, false, ["encrypt"]).then(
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
