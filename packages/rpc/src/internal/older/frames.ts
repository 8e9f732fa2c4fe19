import type { Parser } from "effect/rpc/RpcSerialization"
import { serialization } from "../codecs.ts"

/** The frames of `effect/rpc`, one in each message. They carry a fingerprint of effect's envelope. */
export interface Frames<In, Out> {
  readonly encode: (message: Out) => Uint8Array
  /** Decodes a frame, or returns why it cannot. */
  readonly decode: (bytes: Uint8Array) => In | string
}

/** Whether bytes are one whole frame by their length, which comes first (LEB128). A parser would wait for the rest of a part. */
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
