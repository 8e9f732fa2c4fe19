/** A stamp has the form `00 | kind u8 | ID of a shape` (GC/1 section 11.5). No frame of `SchemaBinary` begins with a zero. */
import { idLength } from "./store.ts"

export const stamps = { value: 1, definition: 2, confirmation: 3 } as const

export const stampLength: number = 2 + idLength

export const writeStamp = (kind: number, id: string): Uint8Array =>
  Uint8Array.from([0, kind, ...Buffer.from(id, "latin1")])

export const isStampAt = (kind: number, bytes: Uint8Array, at: number): boolean =>
  bytes[at] === 0 && bytes[at + 1] === kind && at + stampLength <= bytes.length

export const idAt = (bytes: Uint8Array, at: number): string => {
  const byte = (index: number): number => bytes[at + 2 + index] as number
  return String.fromCharCode(byte(0), byte(1), byte(2), byte(3), byte(4), byte(5), byte(6), byte(7))
}

/** V8 keeps arrays of up to this many bytes on its heap. A view moves them off it, which costs more than a copy. */
const maxBytesOnHeap = 64

/** Returns a value's frame of `SchemaBinary`, which may share its memory. */
export const frameOf = (value: Uint8Array): Uint8Array => {
  if (!isStampAt(stamps.value, value, 0)) return value
  return value.length <= maxBytesOnHeap && value.byteOffset === 0
    ? value.slice(stampLength)
    : value.subarray(stampLength)
}

/** Returns where the value that begins at `start` ends. Its frame begins with its length, as an unsigned LEB128 integer. */
export const endOfValue = (bytes: Uint8Array, start: number): number => {
  const from = isStampAt(stamps.value, bytes, start) ? start + stampLength : start
  let length = 0
  for (let index = 0; index < 5; index++) {
    const byte = bytes[from + index] ?? 0
    length += (byte & 0x7f) * 128 ** index
    if (byte < 0x80) return from + index + 1 + length
  }
  return bytes.length
}
