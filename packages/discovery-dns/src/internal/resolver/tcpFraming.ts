/** The framing of DNS over TCP (RFC 1035 section 4.2.2): each message follows its length in two bytes. */

export const withLength = (message: Uint8Array): Buffer =>
  Buffer.concat([Buffer.of(message.length >> 8, message.length & 0xff), message])

/** Collects the chunks of a connection up to the end of its first message. */
export class FirstMessage {
  readonly #chunks: Array<Buffer> = []
  /** The number of bytes so far. */
  received = 0

  /** Adds a chunk that is not empty. Returns the message once it is complete. */
  push(chunk: Buffer): Buffer | undefined {
    this.#chunks.push(chunk)
    this.received += chunk.length
    if (this.received < 2) return undefined
    const end = 2 + Buffer.concat(this.#chunks.slice(0, 2), 2).readUInt16BE(0)
    return this.received < end ? undefined : Buffer.concat(this.#chunks).subarray(2, end)
  }
}
