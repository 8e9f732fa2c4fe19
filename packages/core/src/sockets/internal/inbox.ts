import type { NonEmptyArray, NonEmptyReadonlyArray } from "effect/Array"
import * as Effect from "effect/Effect"
import { FrameDecoder } from "../../protocol/wire/frameDecoder.ts"
import { type Lending, LentMemory } from "../../protocol/channel/lentMemory.ts"
import * as Transport from "../../errors/TransportError.ts"
import type { ByteStream, Remote } from "./byteStream.ts"
import { failure } from "./errors.ts"
import { type FrameSink, setReadInto } from "../../transport/internal/fastPath.ts"

type Batch = NonEmptyReadonlyArray<Uint8Array>
type Peeked = ReturnType<FrameDecoder["peek"]>
type Receive = Effect.Effect<Batch, Transport.TransportError>

/** How many unread bytes are buffered before `open` is called. With 0, the socket is paused after its first chunk. */
const maxBeforeOpen = 0
/** How many unread bytes are buffered after `open` is called, before the socket is paused. */
const maxUndelivered = 262_144
/**
 * How many unread chunks are buffered before the socket is paused. Even a one-byte chunk takes about a hundred bytes of
 * memory, and over WebSocket the peer chooses their length.
 */
const maxChunks = 2048
const handshakeFrame = 4096

/**
 * Whether a chunk is the only user of its `ArrayBuffer`. Node.js 26 leaves up to a quarter of such a buffer empty, so
 * filling more than half counts. Small chunks may share the pool of `Buffer`.
 */
const ownsItsBuffer = (buffer: ArrayBufferLike, byteOffset: number, length: number): buffer is ArrayBuffer =>
  byteOffset === 0 && length * 2 > buffer.byteLength && buffer instanceof ArrayBuffer

/**
 * The receiving half of a connection. It keeps the chunks of the socket, and cuts them into frames in `receive`. It
 * pauses the socket while more than 256 KiB or 2,048 chunks are unread.
 */
export class Inbox {
  readonly #socket: ByteStream
  readonly #remote: Remote
  readonly #decoder = new FrameDecoder()
  /** Whether chunks have memory of their own, which can be freed as soon as they are read. */
  readonly #exclusive: boolean
  /** The buffers of the chunks that have arrived since frames were last handed out. */
  #chunkMemory: Array<ArrayBuffer> = []
  /** Whether a chunk that arrived since frames were last handed out shares its buffer, which must then not be freed. */
  #isShared = false
  readonly #lending: Lending = { bytes: 0 }
  #maxFrame = handshakeFrame
  #maxUndelivered = maxBeforeOpen
  #received = 0
  /** The value of `#received` when the sink's `batchEnd` was last called. */
  #reported = 0
  /** How many chunks have arrived since the decoder last looked for a frame. */
  #chunks = 0
  #discarding = false
  /** Resumes the fiber that waits in `receive`. Called when a frame is complete or the stream has ended. */
  #waiting: (() => void) | undefined
  #ended: Transport.TransportReason | undefined

  constructor(socket: ByteStream, remote: Remote, exclusive: boolean) {
    this.#socket = socket
    this.#exclusive = exclusive
    this.#remote = remote
    socket.on("data", (chunk: Uint8Array) => this.#push(chunk))
    setReadInto(this.receive, (sink) => this.#readInto(sink))
  }

  get received(): number {
    return this.#received
  }

  limitFrames(bytes: number): void {
    this.#maxFrame = bytes
  }

  /** Starts to read ahead, up to `maxUndelivered` bytes. */
  open(): void {
    this.#maxUndelivered = maxUndelivered
    if (!this.#isFull()) this.#socket.resume()
  }

  /** Records the end of the stream. `receive` first returns the frames received before it. */
  end(reason: Transport.TransportReason): void {
    this.#ended ??= reason
    this.#wake()
  }

  /** Drops all unread and further bytes. The socket is still read, so that the close of the peer is noticed. */
  discard(): void {
    this.#discarding = true
    this.#ended = new Transport.Closed({})
    this.#wake()
    this.#socket.resume()
  }

  readonly receive: Receive = Effect.suspend(() => {
    if (this.#waiting !== undefined) return Effect.fail(this.#failure(new Transport.ConcurrentReceive({})))
    // Frames are only removed by the effect that returns them, so an interruption can't lose any.
    const next = this.#peek()
    if (next === true) return this.#takeFrames
    const end = this.#endReason(next)
    if (end !== undefined) return Effect.fail(this.#failure(end))
    return Effect.flatMap(this.#arrival, () => this.receive)
  })

  readonly #arrival = Effect.callback<void>((resume) => {
    // The fiber may have yielded since its check.
    const next = this.#peek()
    if (next === true || this.#endReason(next) !== undefined) return resume(Effect.void)
    const wake = (): void => {
      this.#waiting = undefined
      resume(Effect.void)
    }
    this.#waiting = wake
    this.#socket.resume()
    return Effect.sync(() => {
      if (this.#waiting === wake) this.#waiting = undefined
    })
  })

  readonly #takeFrames: Effect.Effect<Batch> = Effect.sync(() => {
    const frames: Array<Uint8Array> = []
    for (let next = this.#next(); next instanceof Uint8Array; next = this.#next()) frames.push(next)
    this.#forgetMemory()
    if (this.#maxUndelivered > 0 && this.#socket.isPaused()) this.#socket.resume()
    return frames as NonEmptyArray<Uint8Array>
  })

  #readInto(sink: FrameSink): Effect.Effect<never, Transport.TransportError> {
    return Effect.callback<never, Transport.TransportError>((resume) => {
      if (this.#waiting !== undefined) return resume(Effect.fail(this.#failure(new Transport.ConcurrentReceive({}))))
      const drain = (): void => {
        if (this.#waiting !== drain) return
        let end: Transport.TransportReason | undefined
        try {
          end = this.#endReason(this.#passTo(sink))
          if (end === undefined || this.#waiting !== drain) return
          this.#waiting = undefined
          sink.end?.(end)
        } catch (defect) {
          this.#waiting = undefined
          return resume(Effect.die(defect))
        }
        resume(Effect.fail(this.#failure(end)))
      }
      this.#waiting = drain
      this.#socket.resume()
      drain()
      return Effect.sync(() => {
        if (this.#waiting === drain) this.#waiting = undefined
      })
    })
  }

  /** Passes all complete frames to a sink, and returns what follows them. */
  #passTo(sink: FrameSink): Peeked {
    if (this.#discarding) return undefined
    const memory = new LentMemory(this.#chunkMemory, this.#lending)
    const lent = this.#isShared ? undefined : memory
    this.#forgetMemory()
    if (this.#decoder.each(this.#maxFrame, (bytes, start, end) => sink.frame(bytes, start, end, lent))) {
      if (sink.batchEnd(this.#received - this.#reported)) memory.keep()
      this.#reported = this.#received
    }
    const next = this.#peek()
    if (next !== undefined) memory.keep()
    memory.end()
    return next
  }

  #forgetMemory(): void {
    this.#chunkMemory = []
    this.#isShared = false
  }

  /** The reason why there is no further frame: the next one is too large or malformed, or the stream has ended. */
  #endReason(next: Peeked): Transport.TransportReason | undefined {
    if (next === undefined || next === true) return this.#ended
    this.#socket.pause()
    return next._tag === "TooLarge"
      ? new Transport.FrameTooLarge({ declared: next.length, limit: next.max })
      : new Transport.FrameMalformed({ detail: "the frame has a length of 0, so it has no type" })
  }

  #next(): ReturnType<FrameDecoder["next"]> {
    return this.#decoder.next(this.#maxFrame)
  }

  #peek(): Peeked {
    if (this.#discarding) return undefined
    this.#chunks = 0
    return this.#decoder.peek(this.#maxFrame)
  }

  #failure(reason: Transport.TransportReason): Transport.TransportError {
    return failure(this.#remote, reason)
  }

  #push({ buffer, byteOffset, length }: Uint8Array): void {
    this.#received += length
    if (this.#discarding) return
    // Frames are views of this chunk, and views of a plain Uint8Array cost half as much as those of a Buffer.
    this.#decoder.push(new Uint8Array(buffer, byteOffset, length))
    this.#chunks++
    if (this.#exclusive && ownsItsBuffer(buffer, byteOffset, length)) this.#chunkMemory.push(buffer)
    else this.#isShared = true
    this.#wake()
    if (this.#waiting === undefined && this.#isFull()) this.#socket.pause()
  }

  #isFull(): boolean {
    return this.#decoder.buffered > this.#maxUndelivered || this.#chunks > maxChunks
  }

  #wake(): void {
    const waiting = this.#waiting
    if (waiting !== undefined && (this.#ended !== undefined || this.#peek() !== undefined)) waiting()
  }
}
