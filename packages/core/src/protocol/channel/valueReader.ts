import { latin1, MalformedError } from "../wire/bytes.ts"

const utf8Decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true })

/**
 * Node's `latin1Slice`, which works on any `Uint8Array`. Wrapping a small message in a `Buffer` to decode it would move
 * its bytes out of V8's heap, which is slow. The method is undocumented, so gc does that after all if it is missing.
 */
const { latin1Slice } = Buffer.prototype as unknown as {
  readonly latin1Slice?: (this: Uint8Array, start: number, end: number) => string
}

/**
 * The maximum number of arrays and structs in a message. Once decoded, each can take a hundred times its encoded size.
 */
export const maxObjects = 4_194_304

const eight = new Uint8Array(8)
const double = new DataView(eight.buffer)

/**
 * Reads the parts of a compact message (GC/1 section 4.6). Throws a `MalformedError` for missing or invalid bytes,
 * before it allocates the memory that they announce.
 */
export class ValueReader {
  readonly #bytes: Uint8Array
  #at: number
  #objects = 0

  constructor(bytes: Uint8Array, at: number) {
    this.#bytes = bytes
    this.#at = at
  }

  /** Throws if bytes follow the value. */
  end(): void {
    if (this.#at !== this.#bytes.length)
      throw new MalformedError(`found ${this.#bytes.length - this.#at} extra bytes at the end`)
  }

  /** Counts the start of an array or a struct. Throws if the message has more than `maxObjects` of them. */
  countObject(): void {
    if (++this.#objects > maxObjects)
      throw new MalformedError(`the message contains more than ${maxObjects} arrays and structs`)
  }

  /** Reads a boolean, which is a byte with the value 0 or 1. */
  flag(): boolean {
    const value = this.#u8()
    if (value > 1) throw new MalformedError(`expected a flag of 0 or 1, but got ${value}`)
    return value === 1
  }

  /** Reads the byte that stands for a literal value. Throws unless it is 0. */
  zero(): void {
    const value = this.#u8()
    if (value !== 0) throw new MalformedError(`expected 0 for a literal, but got ${value}`)
  }

  /** An unsigned integer of 32 bits, as written by `ValueWriter`. */
  varint(): number {
    const first = this.#u8()
    if (first < 0x80) return first
    let value = first & 0x7f
    for (let shift = 7; shift < 35; shift += 7) {
      const byte = this.#u8()
      if (shift === 28 && byte > 0x0f) break
      value |= (byte & 0x7f) << shift
      if (byte < 0x80) return value >>> 0
    }
    throw new MalformedError("an integer is longer than 32 bits")
  }

  /** Reads the length of an array. Throws if fewer bytes remain, because each item takes at least one. */
  count(): number {
    const count = this.varint()
    this.#require(count)
    return count
  }

  number(): number {
    const code = this.varint()
    if (code > 0) return ((code - 1) >>> 1) ^ -((code - 1) & 1)
    this.#require(8)
    for (let index = 0; index < 8; index++) eight[index] = this.#bytes[this.#at++] as number
    return double.getFloat64(0)
  }

  text(): string {
    const head = this.varint()
    const length = head >>> 1
    this.#require(length)
    const from = this.#at
    this.#at += length
    if ((head & 1) === 1)
      return latin1Slice?.call(this.#bytes, from, this.#at) ?? latin1(this.#bytes.subarray(from, this.#at))
    try {
      return utf8Decoder.decode(this.#bytes.subarray(from, this.#at))
    } catch {
      throw new MalformedError("a string is not valid UTF-8")
    }
  }

  #u8(): number {
    const value = this.#bytes[this.#at]
    if (value === undefined) throw new MalformedError("the data ends too early")
    this.#at++
    return value
  }

  #require(bytes: number): void {
    const missing = bytes - (this.#bytes.length - this.#at)
    if (missing > 0) throw new MalformedError(`the data ends ${missing} bytes too early`)
  }
}
