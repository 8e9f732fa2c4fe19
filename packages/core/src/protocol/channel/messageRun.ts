import { u32At } from "../wire/bytes.ts"
import { frameLengthAt, prefixLength } from "../wire/frameDecoder.ts"
import { dataHeadLength, frameType } from "../wire/frames.ts"
import { frameCost } from "./sendWindow.ts"

/** The bytes that precede each message in a received chunk: the length prefix and the header of the DATA frame. */
const headLength = prefixLength + dataHeadLength

/** Complete messages of one channel that follow each other in a chunk. */
export interface MessageRun {
  readonly count: number
  /** The total credit that the messages cost. */
  readonly cost: number
  /** The offset in the chunk at which the last message ends. */
  readonly end: number
}

/**
 * Finds the consecutive complete messages of a channel that start at offset `from`. It stops before their total cost
 * would exceed `room`, or at a frame of more than `maxFrame` bytes.
 */
export const messageRunAt = (
  chunk: Uint8Array,
  from: number,
  channel: number,
  maxFrame: number,
  room: number
): MessageRun | undefined => {
  const head = frameType.data * 0x100_0000 + channel * 0x100
  let count = 0
  let cost = 0
  let end = from
  while (true) {
    const length = frameLengthAt(chunk, end, maxFrame) - dataHeadLength
    if (length < 0 || cost + length + frameCost > room || u32At(chunk, end + prefixLength) !== head) break
    count++
    cost += length + frameCost
    end += headLength + length
  }
  return count === 0 ? undefined : { count, cost, end }
}

/** Calls `show` with the start and the end of each message in a run that begins at `from`. */
export const eachMessage = (
  chunk: Uint8Array,
  from: number,
  { end }: MessageRun,
  show: (start: number, end: number) => void
): void => {
  for (let at = from; at < end;) {
    const start = at + headLength
    at += prefixLength + u32At(chunk, at)
    show(start, at)
  }
}
