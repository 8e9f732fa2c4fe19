import { Entries, mapOverhead, maxMessageBytes, type OnChange } from "./entries.ts"
import { decodeMessage } from "./messages.ts"

/** This node's copy of another member's entries. It is replaced if that member closes and reopens the presence. */
export class Replica<A> {
  readonly session: number
  readonly entries: Entries<A>
  /** Whether the first message is still awaited. */
  isAwaited = true
  /** The version of the member's map that this copy has, or 0 if it needs the whole map first. */
  #state = 0

  constructor(session: number, onChange: OnChange<A>) {
    this.session = session
    this.entries = new Entries(onChange)
  }

  /** Whether this copy is valid. It isn't before the first message, or after a malformed one. */
  get isKnown(): boolean {
    return this.#state > 0
  }

  /**
   * Applies a message completely, or not at all. `decode` is called for each changed value. If the message is malformed or exceeds a
   * limit, this removes all entries and returns the reason.
   */
  read(bytes: Uint8Array, decode: (key: string, parsed: unknown) => A): string | undefined {
    const message = decodeMessage(bytes)
    if (!message.ok) return this.#refuse(message.reason)
    const { changes, from, session, to } = message.value
    const isWhole = from === 0
    if (session !== this.session || (!isWhole && from !== this.#state)) return undefined
    const { entries } = this
    let size = isWhole ? mapOverhead : entries.bytes
    for (const [key, next] of changes) size += isWhole ? (next?.bytes ?? 0) : entries.growth(key, next)
    if (size > maxMessageBytes)
      return this.#refuse(`the entries take up ${size} bytes, but the limit is ${maxMessageBytes}`)
    if (isWhole) for (const key of entries.values.keys()) if (!changes.has(key)) entries.set(key, undefined)
    for (const [key, next] of changes) {
      if (next?.json === entries.values.get(key)?.json) continue
      entries.set(key, next && { json: next.json, bytes: next.bytes, value: decode(key, next.value) })
    }
    this.#state = to
    this.isAwaited = false
    return undefined
  }

  #refuse(reason: string): string {
    this.entries.clear()
    this.#state = 0
    this.isAwaited = false
    return reason
  }
}
