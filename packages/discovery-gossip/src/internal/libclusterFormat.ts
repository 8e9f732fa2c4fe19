import * as NodeName from "@gc/core/NodeName"
import * as Result from "effect/Result"
import { createCipheriv, createDecipheriv, createHash } from "node:crypto"
import { type Content, type Format, maxUnauthenticated } from "./format.ts"

const prelude = new TextEncoder().encode("heartbeat::")
const latin1 = new TextDecoder("latin1")
const utf8 = new TextDecoder("utf-8", { fatal: true })

/** The maximum size of a packet. A heartbeat has at most 280 bytes, but further ones may follow. */
const maxBytes = 1_200

const version = 131
const mapTag = 116
const atomTag = 100

/**
 * Encodes `#{node => 'name@host'}` in Erlang's external term format. The atoms are those of OTP 25 and earlier, which
 * all versions read.
 */
export const encodeHeartbeat = (name: string): Uint8Array => {
  const atom = (text: string): ReadonlyArray<number> => [
    atomTag,
    text.length >> 8,
    text.length & 255,
    ...new TextEncoder().encode(text)
  ]
  return Uint8Array.from([...prelude, version, mapTag, 0, 0, 0, 1, ...atom("node"), ...atom(name)])
}

interface Atom {
  readonly text: string
  readonly end: number
}

/** Reads an ATOM_EXT, SMALL_ATOM_EXT (both latin1), ATOM_UTF8_EXT or SMALL_ATOM_UTF8_EXT. */
const readAtom = (bytes: Uint8Array, at: number): Atom | undefined => {
  const tag = bytes[at]
  const isLong = tag === 100 || tag === 118
  if (!isLong && tag !== 115 && tag !== 119) return undefined
  const start = at + (isLong ? 3 : 2)
  const length = isLong ? ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0) : (bytes[at + 1] ?? 0)
  const end = start + length
  if (end > bytes.length) return undefined
  try {
    return { text: (tag === 100 || tag === 115 ? latin1 : utf8).decode(bytes.subarray(start, end)), end }
  } catch {
    return undefined
  }
}

/**
 * Returns the node name of a heartbeat: the atom in a map with one key, `node`. Like in Erlang, bytes after it are
 * ignored. Returns `undefined` for all other terms, without decoding them. A malformed heartbeat would end the process
 * of libcluster.
 */
export const decodeHeartbeat = (bytes: Uint8Array): string | undefined => {
  if (bytes.length > maxBytes || !prelude.every((byte, index) => bytes[index] === byte)) return undefined
  const at = prelude.length
  const header = [version, mapTag, 0, 0, 0, 1]
  if (!header.every((byte, index) => bytes[at + index] === byte)) return undefined
  const key = readAtom(bytes, at + header.length)
  return key?.text === "node" ? readAtom(bytes, key.end)?.text : undefined
}

const aesKeyFrom = (secret: string): Uint8Array => createHash("sha256").update(secret, "utf8").digest()

/** Encrypts like libcluster 3: the IV, then AES-256-CBC with PKCS#7 padding. */
export const encrypt = (plain: Uint8Array, secret: string, iv: Uint8Array): Uint8Array => {
  const cipher = createCipheriv("aes-256-cbc", aesKeyFrom(secret), iv)
  return Buffer.concat([iv, cipher.update(plain), cipher.final()])
}

export const decrypt = (bytes: Uint8Array, secret: string): Uint8Array | undefined => {
  if (bytes.length < 32 || bytes.length % 16 !== 0 || bytes.length > maxBytes) return undefined
  try {
    const decipher = createDecipheriv("aes-256-cbc", aesKeyFrom(secret), bytes.subarray(0, 16))
    return Buffer.concat([decipher.update(bytes.subarray(16)), decipher.final()])
  } catch {
    return undefined
  }
}

/**
 * The heartbeats of libcluster's Gossip strategy. They contain a name without an address, and are not authenticated.
 * They are encrypted if there is a secret.
 */
export const libclusterFormat = (
  self: string,
  secret: string | undefined,
  randomBytes: (length: number) => Uint8Array
) => {
  const heartbeat = encodeHeartbeat(self)
  return {
    capacity: maxUnauthenticated,
    encode: () => (secret === undefined ? heartbeat : encrypt(heartbeat, secret, randomBytes(16))),
    decode: (packet: Uint8Array): Content => {
      const plain = secret === undefined ? packet : decrypt(packet, secret)
      if (plain === undefined) return { _tag: "Junk", reason: "secret" }
      // With a wrong secret, the padding may still be valid by chance.
      const text = decodeHeartbeat(plain)
      if (text === undefined) return { _tag: "Junk", reason: "shape" }
      if (text === self) return { _tag: "Own" }
      const name = NodeName.parse(text)
      if (Result.isFailure(name)) return { _tag: "Junk", reason: "name", notice: invalidName(name.failure) }
      return { _tag: "Peer", key: text, peers: [{ name: name.success }], generation: 0, isAuthentic: false }
    }
  } satisfies Format
}

const invalidName = (reason: string) => ({
  about: "name",
  text: `ignored a heartbeat, because its node name is not valid in gc (${reason.slice(0, 300)})`
})
