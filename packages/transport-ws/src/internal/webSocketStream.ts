import { Closed, FrameMalformed } from "@gc/core/Transport"
import type { ByteStream } from "@gc/core/StreamTransport"
import { quoted } from "@gc/core/unstable/Safeguards"
import { EventEmitter } from "node:events"
import type { Socket } from "node:net"
import type { WebSocket } from "ws"
import { maxMessage } from "./names.ts"

/** The error codes of `ws` for a peer that violates the protocol. */
const malformed = /^WS_ERR_/

const toStreamError = (error: Error): Error =>
  "code" in error && typeof error.code === "string" && malformed.test(error.code)
    ? new FrameMalformed({ detail: `${error.message} (${error.code})` })
    : error

/** Where `ws` keeps the content of a Close frame. Its `close` event only reports that once the socket has closed. */
interface CloseFrame {
  readonly _closeCode?: number
  readonly _closeMessage?: Buffer
}

/** The codes of a normal end, of a Close frame without a code, and of a socket that ended without that frame. */
const silentCodes: ReadonlySet<number> = new Set([1000, 1005, 1006])

/** Describes the Close frame that has arrived, unless it says nothing. A reason has at most 123 bytes (RFC 6455 section 5.5). */
const closeDetailOf = (ws: WebSocket): string | undefined => {
  const { _closeCode: code, _closeMessage: reason } = ws as CloseFrame
  if (code === undefined || silentCodes.has(code)) return undefined
  const text = reason?.toString() ?? ""
  return `the WebSocket close code ${code}${text === "" ? "" : ` and the reason ${quoted(text)}`}`
}

/**
 * The binary messages of a WebSocket as a byte stream. It ends at the Close frame of the peer. `ws` itself emits
 * `close` only after the socket has closed, which may take longer.
 *
 * @internal
 */
export class WebSocketStream extends EventEmitter implements ByteStream {
  readonly copies = true
  readonly #ws: WebSocket
  readonly #socket: Socket
  #ended = false

  constructor(ws: WebSocket, socket: Socket) {
    super()
    this.#ws = ws
    this.#socket = socket
    ws.binaryType = "nodebuffer"
    ws.on("message", (data: Buffer, isBinary: boolean) => {
      if (this.#ended) return
      if (isBinary) this.emit("data", data)
      else this.#refuse("a text message")
    })
    ws.on("error", (error) => this.#fail(toStreamError(error)))
    socket.on("error", (error) => this.#fail(error))
    // The listener of `ws` was added before this one, so it has already read the chunk.
    socket.on("data", () => {
      if (ws.readyState !== ws.OPEN) this.#end()
    })
    socket.on("end", () => this.#end())
    socket.on("close", () => this.emit("close"))
  }

  get writableLength(): number {
    return this.#socket.writableLength
  }

  get encrypted(): boolean {
    return "encrypted" in this.#socket
  }

  get closed(): boolean {
    return this.#socket.closed
  }

  pause(): void {
    this.#ws.pause()
  }

  resume(): void {
    this.#ws.resume()
  }

  isPaused(): boolean {
    return this.#ws.isPaused
  }

  cork(): void {
    this.#socket.cork()
  }

  uncork(): void {
    this.#socket.uncork()
  }

  /** `ws` may read the bytes until it calls `done`, as a socket does. After a Close frame, it passes an error to `done`. */
  write(bytes: Uint8Array, done?: (error?: Error | null) => void): void {
    this.cork()
    let at = 0
    for (; bytes.length - at > maxMessage; at += maxMessage) this.#ws.send(bytes.subarray(at, at + maxMessage))
    this.#ws.send(bytes.subarray(at), done)
    this.uncork()
  }

  end(): void {
    this.#ws.close(1000)
  }

  destroy(): void {
    this.#ws.terminate()
  }

  #refuse(what: string): void {
    this.#fail(new FrameMalformed({ detail: `received ${what}, but frames can only be sent in binary messages` }))
    this.#ws.close(1003)
  }

  #fail(error: Error): void {
    if (this.#ended) return
    this.#ended = true
    this.emit("error", error)
  }

  #end(): void {
    if (this.#ended) return
    const detail = closeDetailOf(this.#ws)
    if (detail !== undefined) return this.#fail(new Closed({ detail }))
    this.#ended = true
    this.emit("end")
  }
}
