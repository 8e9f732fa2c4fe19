import { formatAddress, maxAddressBytes, parseAddress } from "./addresses.ts"
import { ByteReader, latin1, MalformedError, utf8Length } from "./bytes.ts"
import { ascii, type Field, hex, list, sized8, struct, u64, u8 } from "./fields.ts"
import { maxAddresses } from "./identity.ts"
import { isNodeName, maxNodeNameBytes } from "./names.ts"

/** An entry in a PEERS frame, which lists the nodes that its sender has a link to. */
export interface PeerEntry {
  /** The node's name in its canonical form, like all names on the wire. */
  readonly name: string
  /** The random id of this run of the node, as 32 lower-case hexadecimal digits. */
  readonly instance: string
  /** When this run of the node started, in milliseconds since 1970, at most 2^53−1. */
  readonly generation: number
  /** Up to 8 addresses of the node, in their canonical form. */
  readonly addresses: ReadonlyArray<string>
}

/** The length of an entry in a frame, in bytes. */
export const peerLength = (peer: PeerEntry): number =>
  peer.addresses.reduce((length, address) => length + 1 + utf8Length(address), 1 + utf8Length(peer.name) + 16 + 8 + 1)

/** A field for a string with a one-byte length prefix, which `canonical` validates and normalises when it is read. */
const checked = (what: string, max: number, canonical: (text: string) => string | undefined): Field<string> => {
  const { read, write } = sized8(ascii({ what, max }))
  return {
    write,
    read: (reader) => {
      const value = canonical(read(reader))
      if (value === undefined) throw new MalformedError(`${what} is malformed`)
      return value
    }
  }
}

const name = checked("a peer's name", maxNodeNameBytes, (text) => (isNodeName(text) ? text : undefined))

const address = checked("a peer's address", maxAddressBytes, (text) => {
  const parts = parseAddress(text)
  return parts.ok ? formatAddress(parts.value) : undefined
})

const entry: Field<PeerEntry> = struct({
  name,
  instance: hex(16),
  generation: u64,
  addresses: list(address, { what: "a peer's list of addresses", count: u8, max: maxAddresses })
})

/** The maximum number of entries in `decoded`. */
const maxDecoded = 1_024

/** Recently decoded entries, by their bytes: in a mesh, all neighbours send the same ones. */
const decoded = new Map<string, PeerEntry>()

/** Advances the reader past one peer entry, without decoding it. */
const skip = (reader: ByteReader): void => {
  reader.bytes(reader.u8() + 16 + 8)
  for (let left = reader.u8(); left > 0; left--) reader.bytes(reader.u8())
}

/**
 * The field for a node in a PEERS or EVENT frame. Decoded entries are cached, so the same bytes usually return the same
 * object.
 */
export const peerEntry: Field<PeerEntry> = {
  write: entry.write,
  read: (reader) => {
    const from = reader.offset
    skip(reader)
    const bytes = reader.since(from)
    const key = latin1(bytes)
    const before = decoded.get(key)
    if (before !== undefined) return before
    const peer = entry.read(new ByteReader(bytes))
    for (const oldest of decoded.keys()) {
      if (decoded.size < maxDecoded) break
      decoded.delete(oldest)
    }
    decoded.set(key, peer)
    return peer
  }
}
