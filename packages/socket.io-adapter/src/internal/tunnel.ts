import { Duplex } from "node:stream"

/**
 * The flow-control window: how many bytes a tunnel may send before the other end has read them. It
 * keeps a slow client from blocking the link.
 */
const window = 64 * 1024

/** The maximum number of bytes in one message. With their headers, they fill one TLS record. */
const maxPiece = 16 * 1024 - 128

/**
 * Further writes wait while this many messages are waiting for the link, and then travel together. Each such message holds a
 * few kilobytes, so `window` alone wouldn't bound the memory of short writes.
 */
const maxSending = 16

/**
 * How many milliseconds a connection stays open after its other end has closed, so that the
 * remaining bytes can be read.
 */
export const lingerTimeout = 30_000

/**
 * A message between the two ends of a tunnel: data, an acknowledgement with the number of bytes
 * read, or `null` to close it.
 */
export type Signal = Uint8Array | number | null

export const ignore = (): void => {}

/** A connection between two servers, for one HTTP request or one WebSocket. It ends in both directions at once. */
export class Tunnel extends Duplex {
  readonly #send: (signal: Signal) => Promise<void>
  /** How many more bytes this end may send before it has to wait for an acknowledgement. */
  #credit = window
  /** The number of received bytes that have not been acknowledged yet. */
  #unconfirmed = 0
  #sending = 0
  #unsent: Array<Uint8Array> = []
  #onWritten: (() => void) | undefined
  /**
   * The timer that destroys the tunnel after `lingerTimeout`. It is set once the other end has
   * closed.
   */
  #linger: NodeJS.Timeout | undefined

  /**
   * `send` passes a message to the other end. Its last call passes `null`, which closes that end.
   */
  constructor(send: (signal: Signal) => Promise<void>) {
    super()
    this.#send = send
    this.on("error", ignore)
    for (const event of ["end", "finish"]) this.once(event, () => this.destroy())
  }

  /** Handles a message of the peer. */
  onSignal(signal: Signal): void {
    if (signal === null) {
      this.#linger = setTimeout(() => this.destroy(), lingerTimeout).unref()
      this.push(null)
      this.#flush()
    } else if (typeof signal === "number") {
      this.#credit += signal
      this.#flush()
    } else {
      this.#unconfirmed += signal.length
      if (this.#unconfirmed > window) this.destroy()
      // Copy the bytes, so that the stream doesn't keep the link's larger buffer in memory.
      else if (this.push(Buffer.from(signal))) this.#confirm()
    }
  }

  override _read(): void {
    this.#confirm()
  }

  override _writev(chunks: ReadonlyArray<{ readonly chunk: Uint8Array }>, onWritten: () => void): void {
    this.#unsent = chunks.map(({ chunk }) => chunk).toReversed()
    this.#onWritten = onWritten
    this.#flush()
  }

  override _destroy(error: Error | null, onDestroyed: (error: Error | null) => void): void {
    clearTimeout(this.#linger)
    this.#unsent = []
    void this.#send(null)
    onDestroyed(error)
  }

  #confirm(): void {
    if (this.#unconfirmed < window / 2 || this.destroyed) return
    void this.#send(this.#unconfirmed)
    this.#unconfirmed = 0
  }

  #flush(): void {
    if (this.#linger !== undefined) this.#unsent = []
    while (this.#unsent.length > 0 && this.#credit > 0 && this.#sending < maxSending) {
      this.#sending++
      void this.#send(this.#takePiece()).then(this.#onSent)
    }
    if (this.#unsent.length > 0) return
    const onWritten = this.#onWritten
    this.#onWritten = undefined
    onWritten?.()
  }

  readonly #onSent = (): void => {
    this.#sending--
    if (this.#unsent.length > 0) this.#flush()
  }

  /** Removes the bytes for one message from the unsent chunks, which are in reverse order. */
  #takePiece(): Uint8Array {
    const taken: Array<Uint8Array> = []
    let room = Math.min(this.#credit, maxPiece)
    while (room > 0) {
      const chunk = this.#unsent.pop()
      if (chunk === undefined) break
      if (chunk.length > room) this.#unsent.push(chunk.subarray(room))
      taken.push(chunk.subarray(0, room))
      room -= chunk.length
    }
    const piece = Buffer.concat(taken)
    this.#credit -= piece.length
    return piece
  }
}
