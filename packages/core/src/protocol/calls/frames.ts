/**
 * The frames of calls (GC/1 section 11). Each begins with `kind u8 · incarnation of the caller u64 · number of the call u32`, in both
 * directions. The rest is its body.
 */
import { putU32, u32At } from "../wire/bytes.ts"

/** The kinds of frames that a caller sends. */
export const toServer = {
  /** `length u8 · name · payload`. */
  request: 0,
  /** A further payload for a call in progress. */
  more: 1,
  cancel: 2,
  /** `number u32 · count of "more" frames u32` for each call that the caller waits for. Its own number is that of the last request. */
  query: 3
} as const

/** The kinds of frames that a server sends. */
export const toCaller = {
  /** `first u8 · payload`. */
  answer: 0,
  part: 1,
  /** `reason u8 · text`. */
  refusal: 2,
  /** The reply to a query: `number u32 · state u32`, where the state is a count of parts, or a `fate`. */
  tally: 3,
  /** The server leaves, and starts no request after the one with this number. */
  goodbye: 4
} as const

/** The reasons of a refusal. The index is the code. */
export const refusals = ["notServed", "busy", "stopped", "unsendable", "unreadable"] as const

/** The reason that a server gives for not answering a call. */
export type Refusal = (typeof refusals)[number]

/** The states of calls that are not in progress, in a tally. */
export const fate = { ended: 0xffff_ffff, neverReceived: 0xffff_fffe } as const

/** The first 8 of the 16 bytes of an instance. */
export interface Incarnation {
  readonly high: number
  readonly low: number
}

export const incarnationOf = (instance: string): Incarnation => ({
  high: Number.parseInt(instance.slice(0, 8), 16),
  low: Number.parseInt(instance.slice(8, 16), 16)
})

/**
 * The payload of a request or an answer. A string is sent as UTF-8, and the two halves of a pair are sent as one piece.
 */
export type Body = string | Uint8Array | readonly [head: Uint8Array, payload: Uint8Array]

export const headLength = 13

/** Returns the number in the head of a frame. */
export const numberOf = (frame: Uint8Array): number => u32At(frame, 9)

/** Whether a frame belongs to this incarnation of its caller. */
export const isOf = (frame: Uint8Array, { high, low }: Incarnation): boolean =>
  u32At(frame, 5) === low && u32At(frame, 1) === high

/** Writes a frame. `first` precedes the body: a byte, or an ASCII name with its length. */
export const write = (
  kind: number,
  { high, low }: Incarnation,
  number: number,
  first: string | number | undefined,
  body: Body
): Uint8Array => {
  const at = headLength + (first === undefined ? 0 : typeof first === "number" ? 1 : 1 + first.length)
  const isPair = typeof body !== "string" && !ArrayBuffer.isView(body)
  const length = isPair ? body[0].length + body[1].length : Buffer.byteLength(body)
  const bytes = Buffer.allocUnsafe(at + length)
  bytes[0] = kind
  putU32(bytes, 1, high)
  putU32(bytes, 5, low)
  putU32(bytes, 9, number)
  if (typeof first === "number") bytes[headLength] = first
  else if (first !== undefined) {
    bytes[headLength] = first.length
    for (let index = 0; index < first.length; index++) bytes[headLength + 1 + index] = first.charCodeAt(index)
  }
  if (isPair) {
    bytes.set(body[0], at)
    bytes.set(body[1], at + body[0].length)
  } else if (typeof body === "string") bytes.write(body, at)
  else bytes.set(body, at)
  return bytes
}

/** Returns the name in a request, or `undefined` if the frame ends before. `likely` saves creating the same string again. */
export const nameOf = (request: Uint8Array, likely: string): string | undefined => {
  const at = headLength + 1
  const length = request[headLength]
  if (length === undefined || at + length > request.length) return undefined
  let same = 0
  while (same < length && request[at + same] === likely.charCodeAt(same)) same++
  return same === length && length === likely.length
    ? likely
    : String.fromCharCode(...request.subarray(at, at + length))
}

/** An entry of a query or a tally. */
export type Pair = readonly [number: number, value: number]

export const writePairs = (pairs: ReadonlyArray<Pair>): Uint8Array => {
  const bytes = new Uint8Array(8 * pairs.length)
  pairs.flat().forEach((value, index) => putU32(bytes, 4 * index, value))
  return bytes
}

/** Returns the entries of a query or a tally, or `undefined` if the last one is incomplete. */
export const pairsOf = (frame: Uint8Array): ReadonlyArray<Pair> | undefined => {
  const length = (frame.length - headLength) / 8
  if (!Number.isInteger(length)) return undefined
  return Array.from({ length }, (_, index) => {
    const at = headLength + 8 * index
    return [u32At(frame, at), u32At(frame, at + 4)]
  })
}

/** Describes a frame that cannot be read. */
export const unreadable = (frame: Uint8Array): string =>
  `received an unknown or incomplete frame (kind ${frame[0] ?? "none"}, ${frame.length} bytes)`

/** Whether a number comes after another one. Numbers wrap around at 2³². */
export const isLater = (number: number, than: number): boolean => ((number - than) | 0) > 0
