import {
  bits64,
  ByteReader,
  bytes,
  ByteWriter,
  concat,
  decode,
  encode,
  type Field,
  hex,
  hkdf,
  instanceBytes,
  isDialable,
  isNodeName,
  latin1,
  parseAddress,
  record,
  recordFields,
  struct,
  u8,
  utf8
} from "@gc/core/protocol"
import { createCipheriv, createDecipheriv } from "node:crypto"

/** The content of a beacon, which is the UDP packet with which a node announces itself (GC/1 section 6.1). */
export interface Beacon {
  readonly name: string
  /** 32 lower-case hexadecimal digits. */
  readonly instance: string
  /** When the node started, in milliseconds since 1970. */
  readonly generation: number
  readonly cluster: string
  /** The addresses at which others reach the node, at most 8; empty if it does not listen. */
  readonly addresses: ReadonlyArray<string>
  /** Milliseconds since 1970, by the sender's clock. */
  readonly sentAt: number
}

/** The largest beacon, in bytes. It fits into one packet on every network. */
export const maxBeaconBytes = 1_200

/** The protection of a beacon: 1 is encrypted and authenticated; 0, in a cluster without a cookie, is plain text. */
export type BeaconSuite = 0 | 1

/** The part of a beacon before the ciphertext, in plain text. */
export interface BeaconHeader {
  readonly suite: BeaconSuite
  readonly label: string
  readonly instance: string
  readonly counter: bigint
  /** The length of the header: the ciphertext begins there. */
  readonly length: number
}

const magic = utf8("GCU1")
const tagBytes = 16
const clusterAt = magic.length + 1
const labelAt = clusterAt + 8

/** The size of a beacon's header if its cookie label is empty, in bytes. */
const minHeaderBytes = labelAt + 1 + 16 + 8

/** Reads and writes the label of a cookie. It accepts any bytes, because an unknown label is rejected later anyway. */
const label: Field<string> = {
  write: (writer, value) => writer.bytes8(utf8(value)),
  read: (reader) => latin1(reader.bytes(reader.u8()))
}

const header = struct({
  magic: bytes(magic.length),
  suite: u8,
  clusterTag: bytes(8),
  label,
  instance: hex(16),
  counter: bits64
})

const { addresses, cluster, generation, name, sentAt } = recordFields
const body = record<Omit<Beacon, "instance">>({ name, generation, cluster, addresses, sentAt })

/** Derives the key that encrypts one sender's beacons from the cluster's UDP key and the sender's instance ID. */
export const deriveBeaconKey = (udp: Uint8Array, instance: string): Uint8Array =>
  hkdf(udp, instanceBytes(instance), "gch1 beacon")

/** The arguments of ChaCha20-Poly1305 for one beacon, apart from the key. */
export interface BeaconParts {
  readonly nonce: Uint8Array
  /** The header, which is authenticated but not encrypted. */
  readonly head: Uint8Array
  /** What follows the header: the plain text to encrypt, or the ciphertext and its tag. */
  readonly content: Uint8Array
}

/** The sender of a beacon. Never use a counter twice with the same key: it is the nonce. */
export interface BeaconSender {
  readonly clusterTag: Uint8Array
  readonly label: string
  readonly key: Uint8Array | undefined
  readonly counter: bigint
}

const nonceOf = (counter: bigint): Uint8Array => new ByteWriter(12).u32(0).u64(counter).finish()

/** Encodes a beacon without encrypting it. The last addresses are left out if it would be larger than 1,200 bytes. */
export const plainBeaconParts = (beacon: Beacon, by: BeaconSender): BeaconParts => {
  const { key } = by
  const head = encode(header, { ...by, magic, suite: key === undefined ? 0 : 1, instance: beacon.instance }, 128)
  const room = maxBeaconBytes - head.length - (key === undefined ? 0 : tagBytes)
  let content = encode(body, beacon, 256)
  for (let count = beacon.addresses.length - 1; content.length > room && count >= 0; count--) {
    content = encode(body, { ...beacon, addresses: beacon.addresses.slice(0, count) }, 256)
  }
  return { nonce: nonceOf(by.counter), head, content }
}

/**
 * Encodes a beacon, and encrypts it with the key of its sender. Without a key it is plain text (suite 0), without
 * authentication.
 */
export const encodeBeacon = (beacon: Beacon, by: BeaconSender): Uint8Array => {
  const { content, head, nonce } = plainBeaconParts(beacon, by)
  if (by.key === undefined) return concat(head, content)
  const cipher = createCipheriv("chacha20-poly1305", by.key, nonce, { authTagLength: tagBytes })
  cipher.setAAD(head, { plaintextLength: content.length })
  return concat(head, cipher.update(content), cipher.final(), cipher.getAuthTag())
}

/** The reasons to ignore a packet before any cryptography. */
export type NoBeacon = "short" | "long" | "magic" | "suite" | "cluster"

/** Reads the header of a packet. Allocates nothing for packets of other clusters. */
export const readBeaconHeader = (
  packet: Uint8Array,
  clusterTag: Uint8Array,
  suite: BeaconSuite
): BeaconHeader | NoBeacon => {
  const { length } = packet
  const minLength = minHeaderBytes + (suite === 1 ? tagBytes : 0)
  if (length < minLength) return "short"
  if (length > maxBeaconBytes) return "long"
  for (let index = 0; index < magic.length; index++) if (packet[index] !== magic[index]) return "magic"
  for (let index = 0; index < 8; index++) if (packet[clusterAt + index] !== clusterTag[index]) return "cluster"
  // This comes second, because it causes a warning, and the suite of another cluster doesn't concern this one.
  if (packet[magic.length] !== suite) return "suite"
  if (length < minLength + (packet[labelAt] as number)) return "short"
  const reader = new ByteReader(packet)
  const read = header.read(reader)
  return { suite, label: read.label, instance: read.instance, counter: read.counter, length: reader.offset }
}

/** Decodes the plain text that follows a header. */
export const decodeBeaconBody = (content: Uint8Array, { instance }: BeaconHeader): Beacon | "malformed" => {
  const read = decode(body, content)
  if (!read.ok || !isNodeName(read.value.name)) return "malformed"
  const dialable: Array<string> = []
  for (const address of read.value.addresses) {
    const parts = parseAddress(address)
    if (!parts.ok) return "malformed"
    if (isDialable(parts.value)) dialable.push(address)
  }
  return { ...read.value, instance, addresses: dialable }
}

/** Splits an encrypted packet whose header has been read. */
export const encryptedBeaconParts = (packet: Uint8Array, { counter, length }: BeaconHeader): BeaconParts => ({
  nonce: nonceOf(counter),
  head: packet.subarray(0, length),
  content: packet.subarray(length)
})

/** Decrypts a beacon. Returns `undefined` if its tag does not match the key. */
export const decryptBeacon = (
  { content: encrypted, head, nonce }: BeaconParts,
  key: Uint8Array
): Uint8Array | undefined => {
  const end = encrypted.length - tagBytes
  const decipher = createDecipheriv("chacha20-poly1305", key, nonce, { authTagLength: tagBytes })
  decipher.setAAD(head, { plaintextLength: end })
  decipher.setAuthTag(encrypted.subarray(end))
  const content = decipher.update(encrypted.subarray(0, end))
  try {
    decipher.final()
  } catch {
    return undefined
  }
  return content
}

/**
 * Decodes a beacon with the key of its sender. Returns `"tag"` if it is not authentic. A plain beacon (suite 0) has no
 * key.
 */
export const openBeacon = (
  packet: Uint8Array,
  head: BeaconHeader,
  key: Uint8Array | undefined
): Beacon | "tag" | "malformed" => {
  if ((key === undefined) !== (head.suite === 0)) return "tag"
  const content =
    key === undefined ? packet.subarray(head.length) : decryptBeacon(encryptedBeaconParts(packet, head), key)
  return content === undefined ? "tag" : decodeBeaconBody(content, head)
}
