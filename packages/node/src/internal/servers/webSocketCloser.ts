/**
 * Closes a WebSocket of the app with the code 1001, whichever library serves it (RFC 6455, sections 5.2 and 5.5.1).
 *
 * A WebSocket of the `ws` package is asked to close itself, because it may still be compressing messages, and on Bun it writes past
 * its socket.
 *
 * For all others, this follows what the app writes to a connection that has asked for an upgrade. The response shows whether that has become a
 * WebSocket, and the headers of the frames show where each one ends. The close frame is only written between two frames, which
 * matters for a proxy, because that writes them in pieces.
 */
import type { Socket } from "node:net"

/** A final frame with the opcode 8, whose payload is the code 1001, "going away". */
const goingAway = Buffer.from([0x88, 0x02, 0x03, 0xe9])

const closeOpcode = 0x8

/** A longer response to an upgrade isn't taken for the start of a WebSocket, in bytes. */
const maxResponseSize = 65_536

/** Returns the size of a frame's masking key and payload, or `undefined` if `header` doesn't contain all of its length yet. */
const bodySize = (header: ReadonlyArray<number>): number | undefined => {
  const second = header[1]
  if (second === undefined) return undefined
  const length = second & 0x7f
  const extension = length < 126 ? 0 : length === 126 ? 2 : 8
  if (header.length < 2 + extension) return undefined
  const payload = extension === 0 ? length : header.slice(2).reduce((sum, byte) => sum * 256 + byte)
  return payload + (second >= 0x80 ? 4 : 0)
}

/** Returns the WebSocket that `ws` has made of a socket, if it has. */
const wsOf = (socket: Socket): { close(code: number): void } | undefined => {
  const key = Object.getOwnPropertySymbols(socket).find(({ description }) => description === "websocket")
  return key && Reflect.get(socket, key)
}

type Write = (chunk: string | Uint8Array, ...rest: Array<unknown>) => boolean

export class WebSocketCloser {
  readonly #socket: Socket
  readonly #write: Write
  /** `other` is a connection that isn't a WebSocket, or one that the app has closed itself. */
  #state: "response" | "open" | "closed" | "other" = "response"
  #isClosing = false
  /** What has been written of the response to the upgrade. */
  #response = ""
  /** What has been written of a frame's header, until its length is known. */
  #header: Array<number> = []
  /** The bytes that the current frame still lacks after that. */
  #remaining = 0

  constructor(socket: Socket) {
    this.#socket = socket
    this.#write = socket.write.bind(socket) as Write
    socket.write = this.#onWrite
  }

  /** Whether the connection is a WebSocket that hasn't got a close frame yet. */
  get isOpen(): boolean {
    return this.#state === "open"
  }

  /** Writes the close frame and ends the connection, as soon as that is a WebSocket between two frames. */
  close(): void {
    const ws = wsOf(this.#socket)
    if (ws !== undefined) {
      // On Bun, no write has shown that. Ending the socket there would drop what `ws` hasn't sent yet.
      if (this.#state === "response") this.#state = "open"
      return ws.close(1001)
    }
    this.#isClosing = true
    this.#closeIfDue()
  }

  #closeIfDue(): void {
    if (!this.#isDue || !this.#socket.writable) return
    this.#state = "closed"
    this.#write(goingAway)
    this.#socket.end()
  }

  get #isDue(): boolean {
    return this.#isClosing && this.isOpen && this.#remaining === 0 && this.#header.length === 0
  }

  readonly #onWrite: Write = (chunk, ...rest) => {
    if (this.#state === "other") return this.#write(chunk, ...rest)
    if (this.#state === "closed") {
      // A write after the end would destroy the socket, and with it whatever hasn't been sent yet.
      const callback = rest.at(-1)
      if (typeof callback === "function")
        process.nextTick(callback, new Error("the WebSocket was closed by a shutdown"))
      return true
    }
    const hasRoom = this.#write(this.#follow(chunk, rest[0]), ...rest)
    this.#closeIfDue()
    return hasRoom
  }

  /** Takes note of a chunk. Returns the part of it that precedes the close frame. */
  #follow(chunk: string | Uint8Array, second: unknown): string | Uint8Array {
    const encoding = typeof second === "string" ? (second as BufferEncoding) : undefined
    const size = Buffer.byteLength(chunk, encoding)
    if (size <= this.#remaining) {
      this.#remaining -= size
      return chunk
    }
    const bytes = typeof chunk === "string" ? Buffer.from(chunk, encoding) : chunk
    let offset = this.#state === "response" ? this.#followResponse(bytes) : 0
    while (offset < size && this.isOpen) {
      if (this.#isDue) return bytes.subarray(0, offset)
      const skipped = Math.min(this.#remaining, size - offset)
      this.#remaining -= skipped
      if (skipped === 0) this.#followHeader(bytes[offset++] as number)
      offset += skipped
    }
    return chunk
  }

  /** Returns how many of the bytes belong to the response. */
  #followResponse(bytes: Uint8Array): number {
    const known = this.#response.length
    this.#response += Buffer.from(bytes.subarray(0, maxResponseSize)).toString("latin1")
    const end = this.#response.indexOf("\r\n\r\n")
    if (end < 0 && this.#response.length < maxResponseSize) return bytes.length
    const head = this.#response.slice(0, Math.max(end, 0))
    this.#state = head.startsWith("HTTP/1.1 101") && /^upgrade:[ \t]*websocket[ \t]*$/im.test(head) ? "open" : "other"
    this.#response = ""
    return end + 4 - known
  }

  #followHeader(byte: number): void {
    if (this.#header.push(byte) === 1 && (byte & 0x0f) === closeOpcode) this.#state = "other"
    const size = bodySize(this.#header)
    if (size === undefined) return
    this.#header = []
    this.#remaining = size
  }
}
