import { randomFillSync } from "node:crypto"
import type { Socket } from "node:net"
import { maxMessage } from "./names.ts"

type Done = (error?: Error | null) => void

/** The first byte of a binary message in one frame (RFC 6455 section 5.2). */
const wholeBinary = 0x82
const isMasked = 0x80
/** The value of a WebSocket header's length field which means that the real length is in the next two bytes. */
const lengthFollows = 126

/**
 * The longest WebSocket header that gc writes, in bytes. Like `maxMessage`, it is a multiple of 4, so that messages
 * stay aligned for masking.
 */
const longestHeader = 8

/** The longest write that uses a pooled buffer, in bytes. It matches the largest write buffer of core's `Outbox`. */
const longestPooled = 65_536

/**
 * The longest write that is copied into a buffer of exactly its size, in bytes. Longer ones use a pooled buffer, or
 * aren't copied.
 */
const longestCopy = 4_096

/** How many unused write buffers the process keeps, which is 1 MiB in total. */
const maxFree = 16

/** A write buffer, viewed both as bytes and as 32-bit words, so that four bytes can be masked at a time. */
interface Slab {
  readonly bytes: Uint8Array
  readonly words: Int32Array
}

const makeSlab = (length: number): Slab => {
  const room = length + longestHeader * Math.ceil(length / maxMessage)
  const { buffer } = Buffer.allocUnsafeSlow((room + 3) & ~3)
  return { bytes: new Uint8Array(buffer), words: new Int32Array(buffer) }
}

const freeSlabs: Array<Slab> = []

/** Short writes are assembled here, and then copied. */
const scratch = makeSlab(longestCopy)

const keys = new Int32Array(1_024)
const keyBytes = new Uint8Array(keys.buffer)
let nextKey = keys.length

/** Returns the index in `keys` of a random WebSocket mask that hasn't been used yet. */
const takeKey = (): number => {
  if (nextKey === keys.length) {
    randomFillSync(keys)
    nextKey = 0
  }
  return nextKey++
}

const putHeader = (bytes: Uint8Array, from: number, length: number, mask: number): number => {
  let at = from
  bytes[at++] = wholeBinary
  if (length < lengthFollows) bytes[at++] = length | mask
  else {
    bytes[at++] = lengthFollows | mask
    bytes[at++] = length >>> 8
    bytes[at++] = length
  }
  return at
}

const applyMask = ({ bytes, words }: Slab, from: number, length: number, key: number): void => {
  const end = from + length
  if ((from & 3) === 0) {
    const word = keys[key]!
    // This also changes up to three bytes after the message, which are still unused.
    for (let index = from >>> 2, last = (end + 3) >>> 2; index < last; index++) words[index]! ^= word
    return
  }
  for (let index = 0; index < length; index++) bytes[from + index]! ^= keyBytes[key * 4 + (index & 3)]!
}

/** Copies bytes into a write buffer as WebSocket messages, and returns the offset after the last one. */
const copyAsMessages = (slab: Slab, source: Uint8Array, masks: boolean): number => {
  const { bytes } = slab
  let end = 0
  for (let at = 0; at < source.length; at += maxMessage) {
    const piece = source.length <= maxMessage ? source : source.subarray(at, at + maxMessage)
    end = putHeader(bytes, end, piece.length, masks ? isMasked : 0)
    if (!masks) bytes.set(piece, end)
    else {
      const key = takeKey()
      for (let index = 0; index < 4; index++) bytes[end++] = keyBytes[key * 4 + index]!
      bytes.set(piece, end)
      applyMask(slab, end, piece.length, key)
    }
    end += piece.length
  }
  return end
}

/**
 * Writes bytes as WebSocket messages without copying them. Only the server can do this, because a client has to mask
 * its bytes.
 */
const writePieces = (socket: Socket, source: Uint8Array, done: Done | undefined): void => {
  socket.cork()
  for (let at = 0; at < source.length; at += maxMessage) {
    const piece = source.subarray(at, at + maxMessage)
    const header = new Uint8Array(longestHeader)
    socket.write(header.subarray(0, putHeader(header, 0, piece.length, 0)))
    socket.write(piece, at + maxMessage >= source.length ? done : undefined)
  }
  socket.uncork()
}

/**
 * Writes bytes to the socket of a WebSocket as binary messages of at most `maxMessage` bytes, between the frames of
 * `ws`. It takes one write for all of them and masks four bytes at a time. `ws` takes two writes for each message and
 * masks byte by byte.
 *
 * @internal
 */
export const writeMessages = (socket: Socket, source: Uint8Array, masks: boolean, done: Done | undefined): void => {
  if (source.length <= longestCopy) {
    const end = copyAsMessages(scratch, source, masks)
    socket.write(Buffer.from(scratch.bytes.subarray(0, end)), done)
    return
  }
  if (!masks) return writePieces(socket, source, done)
  const slab = source.length <= longestPooled ? (freeSlabs.pop() ?? makeSlab(longestPooled)) : makeSlab(source.length)
  const end = copyAsMessages(slab, source, masks)
  socket.write(slab.bytes.subarray(0, end), (error) => {
    if ((error === undefined || error === null) && source.length <= longestPooled && freeSlabs.length < maxFree)
      freeSlabs.push(slab)
    done?.(error)
  })
}
