import { Entries, mapOverhead, maxMapBytes, type OnChange, type Value } from "./entries.ts"
import { decodeMessage, type Message } from "./messages.ts"

/** An update of which the first messages have arrived. */
interface Unfinished {
  /** The versions, the number of messages and the index that its next message has. */
  readonly next: string
  readonly changes: Map<string, Value<unknown> | undefined>
}

/** This node's copy of another member's entries. It is replaced if that member closes and reopens the presence. */
export class Replica<A> {
  readonly session: number
  readonly entries: Entries<A>
  /** Whether the first update is still awaited. */
  isAwaited = true
  /** The version of the member's map that this copy has, or 0 if it needs the whole map first. */
  #state = 0
  #unfinished: Unfinished | undefined

  constructor(session: number, onChange: OnChange<A>) {
    this.session = session
    this.entries = new Entries(onChange)
  }

  /** Whether this copy is valid. It isn't before the first update, or after a malformed message. */
  get isKnown(): boolean {
    return this.#state > 0
  }

  /**
   * Applies an update completely once its last message has arrived, or not at all. `decode` is called for each changed
   * value. If the message is malformed or exceeds a limit, this removes all entries and returns the reason.
   */
  read(bytes: Uint8Array, decode: (id: string, parsed: unknown) => A): string | undefined {
    const message = decodeMessage(bytes)
    if (!message.ok) return this.#refuse(message.reason)
    const { from, session, to } = message.value
    const isWhole = from === 0
    if (session !== this.session || (!isWhole && from !== this.#state)) return undefined
    const changes = this.#collect(message.value)
    if (changes === undefined) return undefined
    const { entries } = this
    let size = isWhole ? mapOverhead : entries.bytes
    for (const [id, next] of changes) size += isWhole ? (next?.bytes ?? 0) : entries.growth(id, next)
    if (size > maxMapBytes) return this.#refuse(`the entries take up ${size} bytes, but the limit is ${maxMapBytes}`)
    if (isWhole) for (const [id] of entries.values) if (!changes.has(id)) entries.set(id, undefined)
    for (const [id, next] of changes) {
      if (next?.json === entries.values.get(id)?.json) continue
      entries.set(id, next && { json: next.json, bytes: next.bytes, value: decode(id, next.value) })
    }
    this.#state = to
    this.isAwaited = false
    return undefined
  }

  /** Returns all changes of an update if this is its last message. A part that doesn't follow the previous one is ignored. */
  #collect({ changes, from, place, to }: Message): Message["changes"] | undefined {
    if (place === undefined) {
      this.#unfinished = undefined
      return changes
    }
    const [index, count] = place
    const nameOf = (part: number): string => `${from} ${to} ${count} ${part}`
    const earlier = this.#unfinished?.next === nameOf(index) ? this.#unfinished.changes : undefined
    const all: Unfinished["changes"] | undefined = index === 0 ? new Map() : earlier
    if (all === undefined) return undefined
    for (const [id, value] of changes) all.set(id, value)
    const isLast = index === count - 1
    this.#unfinished = isLast ? undefined : { next: nameOf(index + 1), changes: all }
    return isLast ? all : undefined
  }

  #refuse(reason: string): string {
    this.#unfinished = undefined
    this.entries.clear()
    this.#state = 0
    this.isAwaited = false
    return reason
  }
}
