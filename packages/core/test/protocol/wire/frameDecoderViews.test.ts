import { describe, expect, it } from "vitest"
import { FrameDecoder, frameLengthAt } from "../../../src/protocol/wire/frameDecoder.ts"

const max = 10

const decoderOf = (...chunks: ReadonlyArray<ReadonlyArray<number>>) => {
  const decoder = new FrameDecoder()
  for (const chunk of chunks) decoder.push(Uint8Array.from(chunk))
  return decoder
}

/** The frames that `each` shows. `skip` is the number of further bytes that the first call processes. */
const shown = (decoder: FrameDecoder, skip = 0) => {
  const frames: Array<ReadonlyArray<number>> = []
  const hasShown = decoder.each(max, (bytes, start, end) =>
    frames.push([...bytes.subarray(start, end)]) === 1 ? end + skip : end
  )
  expect(hasShown).toBe(frames.length > 0)
  return frames
}

describe("peeking at a frame", () => {
  it.for([[[0, 0, 0, 2, 7, 8]], [[0, 0], [0, 2, 7], [8]]])("leaves the frame in the decoder: %j", (chunks) => {
    const decoder = decoderOf(...chunks)
    expect([decoder.peek(max), decoder.peek(max), decoder.buffered]).toEqual([true, true, 6])
    expect(decoder.next(max)).toEqual(Uint8Array.of(7, 8))
    expect([decoder.peek(max), decoder.buffered]).toEqual([undefined, 0])
  })

  it("reports a frame that is too large", () => {
    expect(decoderOf([0, 0, 0, 11]).peek(max)).toEqual({ _tag: "TooLarge", length: 11, max })
    expect(decoderOf([1, 0, 0, 1, 7, 7]).peek(max)).toEqual({ _tag: "TooLarge", length: 2 ** 24 + 1, max })
  })

  it("doesn't copy a frame that is complete in one chunk", () => {
    const decoder = decoderOf([0, 0, 0, 2, 7, 8])
    decoder.peek(max)
    expect(decoder.next(max)).toHaveProperty("byteOffset", 4)
  })
})

describe("iterating over the frames of a decoder", () => {
  it("visits a peeked frame, frames within a chunk and frames across chunks, in order", () => {
    const decoder = decoderOf([0, 0, 0], [1, 1, 0, 0, 0, 1, 2], [0, 0, 0, 1, 3, 0, 0, 0, 2, 4], [5, 0, 0])
    decoder.peek(max)
    expect(shown(decoder)).toEqual([[1], [2], [3], [4, 5]])
    expect(decoder.buffered).toBe(2)
  })

  it("shows nothing of an incomplete frame", () => {
    expect(shown(decoderOf([0, 0, 0, 2, 1]))).toEqual([])
  })

  it("skips the frames that the caller has processed with an earlier one", () => {
    expect(shown(decoderOf([0, 0, 0, 1, 1, 0, 0, 0, 1, 2, 0, 0, 0, 1, 3]), 5)).toEqual([[1], [3]])
  })

  it("doesn't copy a frame that is complete in one chunk, even at the maximum length", () => {
    const starts: Array<number> = []
    decoderOf([0, 0, 0, 1, 1], [0, 0, 0, 1, 2, 0, 0, 0, 2, 3, 4]).each(2, (_bytes, start, end) => {
      starts.push(start)
      return end
    })
    expect(starts).toEqual([4, 4, 9])
  })
})

describe("the length of a frame in a chunk", () => {
  it("is 0 at the end of the chunk", () => {
    const chunk = Uint8Array.of(0, 0, 0, 1, 7)
    expect([frameLengthAt(chunk, 0, 9), frameLengthAt(chunk, 5, 9)]).toEqual([1, 0])
  })
})
