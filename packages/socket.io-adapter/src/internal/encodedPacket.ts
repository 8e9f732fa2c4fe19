import type { Warn } from "./clusterOfServers.ts"
import type { Part } from "./wire.ts"

/** The decoder of a server's `parser` option. */
export interface Decoder {
  readonly on: (event: "decoded", listener: (packet: { readonly data: unknown }) => void) => void
  readonly add: (part: Part) => void
}

/** What precedes the JSON of an event in socket.io's own format: its type, its number of buffers and its namespace. */
const head = /^(?:2|5\d+-)(?:\/[^,]*,)?(?=\[)/

interface Placeholder {
  readonly _placeholder?: unknown
  readonly num: number
}

const decodeWith = (decoder: Decoder, parts: ReadonlyArray<Part>): unknown => {
  let data: unknown
  decoder.on("decoded", (packet) => (data = packet.data))
  for (const part of parts) decoder.add(part)
  return data
}

/** Decodes an event in socket.io's own format, without the limits that its decoder has for clients. */
const decodeJson = ([text, ...buffers]: ReadonlyArray<Part>): unknown =>
  JSON.parse(String(text).replace(head, ""), (_, value: Placeholder | null) =>
    value?._placeholder === true ? (buffers[value.num] ?? value) : value
  )

const listFrom = (decode: () => unknown): ReadonlyArray<unknown> | undefined => {
  try {
    const data = decode()
    return Array.isArray(data) ? data : undefined
  } catch {
    return undefined
  }
}

/**
 * A packet that another server has encoded. It is decoded only if a listener reads outgoing packets. It is a class, because an object
 * literal with a getter gives V8 a new slow object for each broadcast.
 */
export class EncodedPacket {
  readonly #parts: ReadonlyArray<Part>
  readonly #Decoder: new () => Decoder
  readonly #warn: Warn
  #data: ReadonlyArray<unknown> | undefined

  constructor(parts: ReadonlyArray<Part>, Decoder: new () => Decoder, warn: Warn) {
    this.#parts = parts
    this.#Decoder = Decoder
    this.#warn = warn
  }

  /**
   * The name and the arguments of the event. This never throws, although a decoder refuses much that a server may emit,
   * such as more than ten buffers.
   */
  get data(): ReadonlyArray<unknown> {
    const parts = this.#parts
    this.#data ??= listFrom(() => decodeWith(new this.#Decoder(), parts)) ?? listFrom(() => decodeJson(parts))
    if (this.#data !== undefined) return this.#data
    const text =
      "called the onAnyOutgoing listeners without arguments, because the parser cannot decode a broadcast of another " +
      "server; give all servers the same parser, and only emit what it accepts"
    this.#warn("outgoing", text)
    return (this.#data = [])
  }
}
