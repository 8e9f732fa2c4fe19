import type { Parser } from "effect/rpc/RpcSerialization"
import { serialization } from "../serialization.ts"

/**
 * Encodes and decodes the frames of `effect/rpc`, one per message. They include a fingerprint of
 * Effect's message format, so both nodes need a compatible version.
 */
export interface Frames<In, Out> {
  readonly encode: (message: Out) => Uint8Array
  /** Decodes a frame, or returns why it cannot. */
  readonly decode: (bytes: Uint8Array) => In | string
}

/**
 * Whether the bytes are exactly one frame, according to its LEB128 length prefix. Given an
 * incomplete frame, the parser would wait for the rest.
 */
const isWhole = (bytes: Uint8Array): boolean => {
  let length = 0
  for (let index = 0, scale = 1; index < Math.min(6, bytes.length); index++, scale *= 128) {
    const byte = bytes[index] as number
    length += (byte & 127) * scale
    if (byte < 128) return index + 1 + length === bytes.length
  }
  return false
}

export const makeFrames = <In, Out>(): Frames<In, Out> => {
  let parser: Parser | undefined
  const parserOf = () => (parser ??= serialization().makeUnsafe())
  return {
    encode: (message) => parserOf().encode(message) as Uint8Array,
    decode: (bytes) => {
      if (!isWhole(bytes)) return "its length is wrong"
      try {
        return (parserOf().decode(bytes)[0] as In | undefined) ?? "it is empty"
      } catch (error) {
        // A parser that has failed accepts no more frames.
        parser = undefined
        return `the other node may be using a different version of effect (${String(error)})`
      }
    }
  }
}
