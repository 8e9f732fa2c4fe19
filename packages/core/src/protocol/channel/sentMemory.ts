/**
 * The memory of outgoing messages. A link only gets bytes that belong to gc, because it may hold them for as long as the
 * receiver isn't reading. What gc encodes itself or copies from the app goes into the buffers of this file, which are reused.
 */
import { worthSending } from "./sendWindow.ts"

/**
 * The largest encoded message that shares a buffer with others, in bytes. Larger ones get their own buffer from a pool.
 */
export const maxShared = 16 * 1024

/** The limits of the pool of buffers for outgoing messages: their total size in bytes, and their number. */
const maxFreeBytes = 2 * 1024 * 1024
const maxFree = 64

/** For each buffer that returns to the pool after sending, how many bytes of its message are still unwritten. */
const unwritten = new WeakMap<ArrayBufferLike, number>()

/** The pool of unused buffers for outgoing messages. The most recently used one is taken first. */
const free: Array<Buffer<ArrayBuffer>> = []
let freeBytes = 0

/** Returns memory for a large message, of `size` bytes or up to twice as many. It is not zeroed. */
export const takeMemory = (size: number): Buffer<ArrayBuffer> => {
  const at = free.findLastIndex(({ length }) => length >= size && length <= size * 2)
  const [memory] = at < 0 ? [] : free.splice(at, 1)
  if (memory === undefined) return Buffer.allocUnsafeSlow(size)
  freeBytes -= memory.length
  return memory
}

/** Copies a message of the app, which may then reuse, transfer or resize its own memory. */
export const copyOfBytes = (bytes: Uint8Array): Uint8Array => {
  const { length } = bytes
  const copy = length > maxShared ? takeMemory(length).subarray(0, length) : Buffer.allocUnsafe(length)
  copy.set(bytes)
  return copy
}

/**
 * Returns a buffer to the pool, and frees the oldest ones if the pool is full. Leaving them to the garbage collector
 * would make V8 collect its whole heap again and again.
 */
export const giveMemory = (memory: Buffer<ArrayBuffer>): void => {
  if (memory.length > maxFreeBytes) return void memory.buffer.transfer(0)
  free.push(memory)
  freeBytes += memory.length
  while (freeBytes > maxFreeBytes || free.length > maxFree) {
    const oldest = free.shift() as Buffer<ArrayBuffer>
    freeBytes -= oldest.length
    oldest.buffer.transfer(0)
  }
}

/**
 * Returns a large message's buffer to the pool once all of it has been written. The message must come from a
 * `ValueWriter` or `copyOfBytes`, be sent over only one link, and not be used by any other code.
 */
export const reuseOnceWritten = ({ buffer, length }: Uint8Array): void => {
  if (length > maxShared) unwritten.set(buffer, length)
}

/**
 * Cancels `reuseOnceWritten`, because the message is sent again over another link. Its memory is left to the garbage
 * collector.
 */
export const keepOnceWritten = ({ buffer, length }: Uint8Array): void => {
  if (length > maxShared) unwritten.delete(buffer)
}

/**
 * Like `written`, for short bytes that were copied into a write buffer. Of a pooled message, only the last piece can be
 * that short, so bytes near the start of their buffer skip the lookup.
 */
export const copied = (bytes: Uint8Array): void => {
  if (bytes.byteOffset >= worthSending) written(bytes)
}

/**
 * Records that bytes were written to a socket. If they complete a message marked by `reuseOnceWritten`, its buffer
 * returns to the pool.
 */
export const written = ({ buffer, length }: Uint8Array): void => {
  const left = unwritten.get(buffer)
  if (left === undefined) return
  if (left > length) return void unwritten.set(buffer, left - length)
  unwritten.delete(buffer)
  giveMemory(Buffer.from(buffer as ArrayBuffer))
}
