import { createHash, hkdfSync, scrypt } from "node:crypto"
import { concat, type Parsed, parsed, refused, utf8 } from "../wire/bytes.ts"

/** The keys of a cluster, 32 bytes each (GC/1 section 2.1). */
export interface Keys {
  readonly root: Uint8Array
  /** Authenticates the dialing side in AUTH. */
  readonly initiator: Uint8Array
  /** Authenticates the accepting side in WELCOME. */
  readonly responder: Uint8Array
  /** Authenticates READY. */
  readonly ready: Uint8Array
  /** The pre-shared key of TLS. */
  readonly psk: Uint8Array
  /** The key from which the keys for gossip's UDP beacons are derived. */
  readonly udp: Uint8Array
}

/** A parsed cookie: 32 raw bytes, or a passphrase in normal form C. */
export type Cookie =
  | { readonly _tag: "Raw"; readonly bytes: Uint8Array }
  | { readonly _tag: "Passphrase"; readonly text: string }

/** The minimum length of a passphrase, in characters. */
const minPassphraseLength = 16

/** The length of every key, nonce, hash and channel binding, in bytes. */
export const keyLength = 32

const scryptOptions = { N: 32_768, r: 8, p: 1, maxmem: 64 * 1024 * 1024 }

/**
 * Parses a cookie: `hex:` and 64 hexadecimal digits, or a passphrase of at least 16 characters. A string that begins
 * with `hex:` is never a passphrase, because a missing digit would silently give another key. An error never quotes the
 * cookie.
 */
export const parseCookie = (text: string): Parsed<Cookie> => {
  if (text.startsWith("hex:")) {
    const digits = text.slice(4)
    return /^[0-9a-f]{64}$/i.test(digits)
      ? parsed({ _tag: "Raw", bytes: Uint8Array.fromHex(digits) })
      : refused('a cookie that starts with "hex:" must continue with exactly 64 hexadecimal digits')
  }
  if (!text.isWellFormed()) return refused("a cookie must be well-formed Unicode")
  const passphrase = text.normalize("NFC")
  const length = Array.from(passphrase).length
  return length < minPassphraseLength
    ? refused(
        `a cookie must be "hex:" and 64 hexadecimal digits, or at least ${minPassphraseLength} characters long, but this one has ${length}`
      )
    : parsed({ _tag: "Passphrase", text: passphrase })
}

/** HKDF-SHA256 (RFC 5869). */
export const hkdf = (key: Uint8Array, salt: Uint8Array, info: string, length = keyLength): Uint8Array =>
  new Uint8Array(hkdfSync("sha256", key, salt, info, length))

/**
 * Derives the root key, from which all others follow, from a cookie and the cluster's name. For a passphrase, this
 * takes 32 MiB and about 100 ms in a worker thread, so do it once at startup.
 */
export const deriveRoot = (cookie: Cookie, cluster: string): Promise<Uint8Array> => {
  const salt = concat(utf8("gch1 root\0"), utf8(cluster))
  if (cookie._tag === "Raw") return Promise.resolve(hkdf(cookie.bytes, salt, ""))
  return new Promise((resolve, reject) => {
    scrypt(utf8(cookie.text), salt, keyLength, scryptOptions, (error, root) => {
      if (error === null) resolve(new Uint8Array(root))
      else reject(error)
    })
  })
}

/** Derives the key for one purpose from the root key. */
export const deriveKey = (root: Uint8Array, info: string): Uint8Array => hkdf(root, new Uint8Array(0), info)

/**
 * Derives all keys from the root key. Under mutual TLS without a cookie, the root key is 32 bytes from the TLS exporter
 * (`EXPORTER-gch1-key`, empty context), so the keys belong to a single connection.
 */
export const deriveKeys = (root: Uint8Array): Keys => {
  if (root.length !== keyLength)
    throw new RangeError(`a root key must be ${keyLength} bytes long, but this one has ${root.length}`)
  return {
    root,
    initiator: deriveKey(root, "gch1 i->r auth"),
    responder: deriveKey(root, "gch1 r->i auth"),
    ready: deriveKey(root, "gch1 ready"),
    psk: deriveKey(root, "gch1 tls-psk"),
    udp: deriveKey(root, "gch1 udp")
  }
}

/** The last cluster and its hash: each handshake needs it, and most processes have one cluster. */
let tagged: { readonly cluster: string; readonly hash: Uint8Array } | undefined

/** The 8 bytes by which HELLO and beacons identify a cluster without revealing its name. */
export const clusterTag = (cluster: string): Uint8Array => {
  if (tagged?.cluster !== cluster) {
    tagged = { cluster, hash: createHash("sha256").update("gch1-cluster\0").update(utf8(cluster)).digest() }
  }
  return new Uint8Array(tagged.hash.subarray(0, 8))
}

/** The PSK identity of TLS: `gc1:` + hex(clusterTag) + `:` + label (GC/1 section 3). */
export const pskIdentity = (cluster: string, label: string): string => `gc1:${clusterTag(cluster).toHex()}:${label}`
