import { timingSafeEqual } from "node:crypto"

/** The result of a parser: the value, or a sentence that explains what is wrong with the input. */
export type Parsed<A> = { readonly ok: true; readonly value: A } | Refusal

/** A {@link Parsed} without a value. */
export interface Refusal {
  readonly ok: false
  readonly reason: string
}

/** Creates the result of a parser that has succeeded. */
export const parsed = <A>(value: A): Parsed<A> => ({ ok: true, value })

/** Creates the result of a parser that has rejected its input for this reason. */
export const refused = (reason: string): Refusal => ({ ok: false, reason })

/** Thrown by {@link ByteReader} and caught by {@link parsing}. It never leaves a codec. */
export class MalformedError extends Error {
  override readonly name = "MalformedError"
}

/**
 * Runs a decoder that uses {@link ByteReader}, and returns its {@link MalformedError} as a refusal. Other errors are
 * defects, and are thrown.
 */
export const parsing = <A>(decode: () => A): Parsed<A> => {
  try {
    return parsed(decode())
  } catch (error) {
    if (error instanceof MalformedError) return refused(error.message)
    throw error
  }
}

/** Whether a value is a `Uint8Array`, of this realm or another one. */
export const isBytes = (value: unknown): boolean =>
  value instanceof Uint8Array ||
  (ArrayBuffer.isView(value) && Object.prototype.toString.call(value) === "[object Uint8Array]")

const encoder = new TextEncoder()
const utf8Decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true })

/** Encodes a string in UTF-8. */
export const utf8 = (text: string): Uint8Array => encoder.encode(text)

/**
 * New memory that the caller must fill completely. Filling a large buffer with zeros first would take as long as a
 * copy.
 */
export const uninitialized = (length: number): Uint8Array<ArrayBuffer> =>
  length < 4_096 ? new Uint8Array(length) : new Uint8Array(Buffer.allocUnsafeSlow(length).buffer)

/** Joins byte arrays into a new one. */
export const concat = (...parts: ReadonlyArray<Uint8Array>): Uint8Array => {
  let length = 0
  for (const part of parts) length += part.length
  const joined = uninitialized(length)
  let offset = 0
  for (const part of parts) {
    joined.set(part, offset)
    offset += part.length
  }
  return joined
}

/** One character for each byte. */
export const latin1 = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1")

/** The length of a string in UTF-8, in bytes. */
export const utf8Length = (text: string): number => Buffer.byteLength(text)

/** Writes an unsigned integer of 32 bits. Throws a `RangeError` for any other value. */
export const putU32 = (bytes: Uint8Array, at: number, value: number): void => {
  if (!Number.isInteger(value) || value < 0 || value > 0xffff_ffff)
    throw new RangeError(`${value} does not fit in 32 bits`)
  bytes[at] = value >>> 24
  bytes[at + 1] = value >>> 16
  bytes[at + 2] = value >>> 8
  bytes[at + 3] = value
}

/** Reads an unsigned integer of 32 bits. All four bytes must exist. */
export const u32At = (bytes: Uint8Array, at: number): number =>
  (((bytes[at] as number) << 24) |
    ((bytes[at + 1] as number) << 16) |
    ((bytes[at + 2] as number) << 8) |
    (bytes[at + 3] as number)) >>>
  0

/** Whether two arrays are equal. The time depends only on their lengths. */
export const constantTimeEqual = (left: Uint8Array, right: Uint8Array): boolean =>
  left.length === right.length && timingSafeEqual(left, right)

/**
 * Appends big-endian integers and bytes to a buffer that grows. Throws a `RangeError` for a value out of bounds,
 * because that is an error of the caller.
 */
export class ByteWriter {
  #bytes: Uint8Array
  #view: DataView
  #length = 0

  constructor(capacity = 64) {
    this.#bytes = new Uint8Array(capacity)
    this.#view = new DataView(this.#bytes.buffer)
  }

  get length(): number {
    return this.#length
  }

  u8(value: number): this {
    const at = this.#reserve(1, value, 0xff)
    this.#view.setUint8(at, value)
    return this
  }

  u16(value: number): this {
    const at = this.#reserve(2, value, 0xffff)
    this.#view.setUint16(at, value)
    return this
  }

  u32(value: number): this {
    const at = this.#reserve(4, value, 0xffff_ffff)
    this.#view.setUint32(at, value)
    return this
  }

  u64(value: bigint): this {
    if (value < 0n || value > 0xffff_ffff_ffff_ffffn) throw new RangeError(`${value} does not fit in 64 bits`)
    const at = this.#reserve(8, 0, 0)
    this.#view.setBigUint64(at, value)
    return this
  }

  bytes(value: Uint8Array): this {
    const at = this.#reserve(value.length, 0, 0)
    this.#bytes.set(value, at)
    return this
  }

  /** Writes the length of `value` in one byte, followed by its bytes. */
  bytes8(value: Uint8Array): this {
    return this.u8(value.length).bytes(value)
  }

  /** Writes the length of `value` in two bytes, followed by its bytes. */
  bytes16(value: Uint8Array): this {
    return this.u16(value.length).bytes(value)
  }

  /** Writes whatever `write` appends, preceded by its length in `size` bytes. */
  sized(size: 1 | 2, write: (writer: ByteWriter) => unknown): this {
    const at = this.#reserve(size, 0, 0)
    write(this)
    const length = this.#length - at - size
    if (length >= 256 ** size)
      throw new RangeError(`a length of ${length} bytes does not fit in a prefix of ${size} bytes`)
    if (size === 1) this.#view.setUint8(at, length)
    else this.#view.setUint16(at, length)
    return this
  }

  /** The written bytes, as a view of the buffer. Write no more after this call. */
  finish(): Uint8Array {
    return this.#bytes.subarray(0, this.#length)
  }

  #reserve(size: number, value: number, max: number): number {
    if (!Number.isInteger(value) || value < 0 || value > max)
      throw new RangeError(`expected an integer from 0 to ${max}, but got ${value}`)
    const at = this.#length
    this.#length += size
    if (this.#length > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(this.#length, this.#bytes.length * 2))
      grown.set(this.#bytes.subarray(0, at))
      this.#bytes = grown
      this.#view = new DataView(grown.buffer)
    }
    return at
  }
}

/**
 * Reads big-endian integers and bytes. Throws a {@link MalformedError} for missing or invalid bytes, see {@link
 * parsing}.
 */
export class ByteReader {
  readonly #bytes: Uint8Array
  readonly #view: DataView
  #offset = 0
  #end: number

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#end = bytes.length
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  }

  /** The number of unread bytes. */
  get remaining(): number {
    return this.#end - this.#offset
  }

  /** The number of bytes read. */
  get offset(): number {
    return this.#offset
  }

  /** A view of the bytes read since an earlier `offset`. */
  since(offset: number): Uint8Array {
    return this.#bytes.subarray(offset, this.#offset)
  }

  /** Runs `read` on the next `length` bytes, and throws if it leaves any of them. */
  part<A>(length: number, read: (reader: ByteReader) => A): A {
    if (length > this.remaining) throw new MalformedError(`the data ends ${length - this.remaining} bytes too early`)
    const end = this.#end
    this.#end = this.#offset + length
    const value = read(this)
    this.end()
    this.#end = end
    return value
  }

  u8(): number {
    return this.#view.getUint8(this.#take(1))
  }

  u16(): number {
    return this.#view.getUint16(this.#take(2))
  }

  u32(): number {
    return this.#view.getUint32(this.#take(4))
  }

  u64(): bigint {
    return this.#view.getBigUint64(this.#take(8))
  }

  /** A u64 that a JavaScript number represents exactly, at most 2^53−1. */
  safeU64(): number {
    const value = this.u64()
    if (value > BigInt(Number.MAX_SAFE_INTEGER)) throw new MalformedError("an integer is larger than 2^53-1")
    return Number(value)
  }

  /** A view of the next `length` bytes, not a copy. */
  bytes(length: number): Uint8Array {
    const at = this.#take(length)
    return this.#bytes.subarray(at, at + length)
  }

  /** A string from `length` bytes of UTF-8. */
  utf8(length: number): string {
    try {
      return utf8Decoder.decode(this.bytes(length))
    } catch (error) {
      if (error instanceof MalformedError) throw error
      throw new MalformedError("a string is not valid UTF-8")
    }
  }

  /** A string from `length` bytes of printable ASCII (0x21 to 0x7E), which has no blanks and control characters. */
  ascii(length: number): string {
    const bytes = this.bytes(length)
    for (let index = 0; index < bytes.length; index++) {
      const byte = bytes[index] as number
      if (byte < 0x21 || byte > 0x7e) throw new MalformedError("a string is not printable ASCII")
    }
    return latin1(bytes)
  }

  /** Throws if unread bytes are left. */
  end(): void {
    if (this.remaining > 0) throw new MalformedError(`found ${this.remaining} extra bytes at the end`)
  }

  #take(length: number): number {
    if (length > this.remaining) throw new MalformedError(`the data ends ${length - this.remaining} bytes too early`)
    const at = this.#offset
    this.#offset += length
    return at
  }
}
