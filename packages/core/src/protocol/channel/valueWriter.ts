import { putU32 } from "../wire/bytes.ts"
import { giveMemory, maxShared, takeMemory } from "./sentMemory.ts"
import { maxObjects } from "./valueReader.ts"

/**
 * Extra bytes allocated when a message first outgrows the shared buffer, so that short fields after a long one still
 * fit.
 */
const spareBytes = 1024

/** The maximum length of a varint, in bytes. */
const maxVarint = 5

/** The maximum length of a character, in bytes. */
const maxCharacter = 4

const nothing = Buffer.alloc(0)

/** Writes compact messages (GC/1 section 4.6), one after the other. Small ones share memory. */
export class ValueWriter {
  /** The buffer that small messages share, because allocating one for each is slow, and the offset of its free part. */
  #slab = nothing
  #free = 0
  /**
   * The buffer that holds the current message, and the message's start and end in it. A small message is in `#slab`.
   */
  #bytes = nothing
  #start = 0
  #at = 0
  #objects = 0
  #limit = Infinity

  /**
   * Starts a new message, and discards an unfinished one. Writing strings and arrays fails once the message is certain
   * to exceed `limit` bytes.
   */
  begin(limit = Infinity): void {
    this.#limit = limit
    if (this.#bytes !== this.#slab) giveMemory(this.#bytes)
    this.#bytes = this.#slab
    this.#at = this.#start = this.#free
    this.#objects = 0
  }

  /**
   * Counts the start of an array or a struct. Returns `false` if the message would have more of them than a reader
   * accepts, or if `items` more bytes would exceed its size limit.
   */
  countObject(items = 0): boolean {
    return ++this.#objects <= maxObjects && this.length + items <= this.#limit
  }

  /** Returns the message written since `begin`. One of more than `maxShared` bytes has memory of its own. */
  take(): Uint8Array {
    const message = new Uint8Array(this.#bytes.buffer, this.#start, this.length)
    if (this.#bytes === this.#slab) this.#free = this.#at
    this.#bytes = this.#slab
    return message
  }

  /** The length of the current message, in bytes. */
  get length(): number {
    return this.#at - this.#start
  }

  /** Shortens the current message to its first bytes. */
  cut(length: number): void {
    this.#at = this.#start + length
  }

  u8(value: number): void {
    this.#reserve(1)
    this.#bytes[this.#at++] = value
  }

  u32(value: number): void {
    this.#reserve(4)
    putU32(this.#bytes, this.#at, value)
    this.#at += 4
  }

  /**
   * An unsigned integer of 32 bits: seven bits in each byte, the lowest first, and 128 more in all bytes except the
   * last.
   */
  varint(value: number): void {
    this.#reserve(maxVarint)
    this.#varint(value)
  }

  /**
   * Writes a number. A signed integer of up to 31 bits becomes a non-zero varint, and any other number a 0 followed by
   * a 64-bit float.
   */
  number(value: number): void {
    this.#reserve(9)
    if ((value << 1) >> 1 === value && !Object.is(value, -0)) {
      this.#varint((((value << 1) ^ (value >> 31)) >>> 0) + 1)
      return
    }
    this.#bytes[this.#at] = 0
    this.#bytes.writeDoubleBE(value, this.#at + 1)
    this.#at += 9
  }

  /**
   * The length as a varint: twice the number of bytes, plus 1 if all are ASCII. Then the string in UTF-8. Returns false
   * for a string with a lone surrogate, which UTF-8 cannot represent.
   */
  text(value: string): boolean {
    const { length } = value
    if (this.length + length > this.#limit) return false
    // An ASCII string has as many bytes as characters. Any other one has more, at most three for each character.
    this.#reserve(maxVarint + (length <= 1_024 ? length * 3 : length + maxCharacter))
    const head = varintLength(length * 2 + 1)
    const written = this.#bytes.write(value, this.#at + head)
    if (written === length) {
      this.#varint(length * 2 + 1)
      this.#at += length
      return true
    }
    if (!value.isWellFormed()) return false
    // A long string may not have fitted completely.
    const bytes = length <= 1_024 ? written : Buffer.byteLength(value)
    const isInPlace = written === bytes && varintLength(bytes * 2) === head
    if (!isInPlace) this.#reserve(maxVarint + bytes)
    this.#varint(bytes * 2)
    if (!isInPlace) this.#bytes.write(value, this.#at)
    this.#at += bytes
    return true
  }

  #varint(value: number): void {
    let rest = value
    while (rest > 0x7f) {
      this.#bytes[this.#at++] = (rest & 0x7f) | 0x80
      rest >>>= 7
    }
    this.#bytes[this.#at++] = rest
  }

  /** Makes room for more bytes of the message. */
  #reserve(bytes: number): void {
    if (this.#bytes.length - this.#at < bytes) this.#grow(bytes)
  }

  #grow(bytes: number): void {
    const written = this.length
    const needed = written + bytes
    const isSmall = needed <= maxShared
    // Not zeroed: only the written bytes ever leave this object.
    const next = isSmall
      ? Buffer.allocUnsafeSlow(maxShared)
      : takeMemory(written > maxShared ? needed * 2 : needed + spareBytes)
    next.set(this.#bytes.subarray(this.#start, this.#at))
    if (this.#bytes !== this.#slab) giveMemory(this.#bytes)
    if (isSmall) {
      this.#slab = next
      this.#free = 0
    }
    this.#bytes = next
    this.#start = 0
    this.#at = written
  }
}

/** The bytes of a positive integer as a varint. */
const varintLength = (value: number): number => Math.ceil((32 - Math.clz32(value)) / 7)
