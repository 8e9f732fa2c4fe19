import { type ByteReader, ByteWriter, MalformedError, utf8Length } from "./bytes.ts"
import type { Field } from "./fields.ts"

/**
 * The metadata of a node: strings by key, set by its app. Keys match `^[A-Za-z0-9_.-]{1,64}$`, and all of it has at
 * most 4 KiB encoded (GC/1 sections 4.3 and 7). Decoded records have no prototype, so `__proto__` is a key like any
 * other.
 */
export interface Metadata {
  readonly [key: string]: string
}

/** The longest encoded metadata, in bytes. */
export const maxMetadataBytes = 4096

const keySyntax = /^[A-Za-z0-9_.-]{1,64}$/

/** Metadata without entries. */
export const noMetadata: Metadata = Object.freeze(Object.create(null))

/**
 * `count u16`, then `length u8 · key · length u16 · value (UTF-8)` for each entry, in the order of the keys. It does
 * not check bounds, see {@link metadataProblem}.
 */
const encode = (metadata: Metadata): Uint8Array => {
  const keys = Object.keys(metadata).toSorted()
  const writer = new ByteWriter(256).u16(keys.length)
  // `Buffer.from` uses Node's memory pool, while `utf8` would allocate a buffer for each string.
  for (const key of keys) writer.bytes8(Buffer.from(key)).bytes16(Buffer.from(metadata[key] as string))
  return writer.finish()
}

/** The reason why metadata cannot be published, as a sentence; `undefined` if it can. */
export const metadataProblem = (metadata: Metadata): string | undefined => {
  let length = 2
  // For a record without a prototype, `Object.entries` takes three times as long.
  for (const key of Object.keys(metadata)) {
    const value = metadata[key]
    if (!keySyntax.test(key))
      return `the metadata key ${JSON.stringify(key)} must consist of 1 to 64 letters, digits, "_", "." or "-"`
    if (typeof value !== "string" || !value.isWellFormed())
      return `the metadata value for "${key}" must be a well-formed string`
    length += 3 + key.length + utf8Length(value)
  }
  return length > maxMetadataBytes
    ? `the metadata takes up ${length} bytes when encoded, but the limit is ${maxMetadataBytes}`
    : undefined
}

/**
 * Encodes metadata. The same entries always have the same bytes. Throws a `RangeError` if there is a {@link
 * metadataProblem}.
 */
export const encodeMetadata = (metadata: Metadata): Uint8Array => {
  const problem = metadataProblem(metadata)
  if (problem !== undefined) throw new RangeError(problem)
  return encode(metadata)
}

/** Reads metadata up to the end. Throws a `MalformedError`. */
export const readMetadata = (reader: ByteReader): Metadata => {
  if (reader.remaining > maxMetadataBytes)
    throw new MalformedError(`the metadata is larger than ${maxMetadataBytes} bytes`)
  const metadata: Record<string, string> = Object.create(null)
  const count = reader.u16()
  for (let index = 0; index < count; index++) {
    const key = reader.utf8(reader.u8())
    if (!keySyntax.test(key)) throw new MalformedError("a metadata key is malformed")
    if (key in metadata) throw new MalformedError("a metadata key appears twice")
    metadata[key] = reader.utf8(reader.u16())
  }
  reader.end()
  return metadata
}

/** The field for a node's metadata, which takes all remaining bytes. */
export const metadataField: Field<Metadata> = {
  write: (writer, value) => writer.bytes(encodeMetadata(value)),
  read: readMetadata
}

/** Whether two metadata records have the same entries. */
export const sameMetadata = (left: Metadata, right: Metadata): boolean => {
  const keys = Object.keys(left)
  return (
    keys.length === Object.keys(right).length &&
    keys.every((key) => Object.hasOwn(right, key) && left[key] === right[key])
  )
}
