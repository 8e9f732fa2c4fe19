import { utf8Length } from "../../protocol/wire/bytes.ts"

/** The maximum number of characters of a key. */
export const maxKeyLength = 256

/** The maximum number of characters of a key and its value as JSON. */
export const maxEntryLength = 4_096

/** The maximum size of a message in bytes. */
export const maxMessageBytes = 1_048_576

/** The maximum size of all entries of a member, in bytes. That is room for 100,000 entries of 167 bytes. */
export const maxMapBytes = 16_777_216

/**
 * The size of a message with a whole map, without its entries, in bytes: the head and four brackets, minus one comma.
 */
export const mapOverhead = 19

/** The value of an entry. */
export interface Value<A> {
  /** The value as JSON. Values are compared by this string. */
  readonly json: string
  /** The bytes of the entry in a message, with its key and two commas. */
  readonly bytes: number
  readonly value: A
}

export const isKey = (key: unknown): key is string =>
  typeof key === "string" && key !== "" && key.length <= maxKeyLength

/** Wraps a value with its JSON and its size in a message. Returns an error text instead if the entry is too long. */
export const measure = <A>(key: string, json: string, value: A): Value<A> | string => {
  const quoted = JSON.stringify(key)
  const length = quoted.length + 1 + json.length
  if (length <= maxEntryLength) return { json, bytes: utf8Length(quoted) + utf8Length(json) + 2, value }
  return `the key and value are ${length} characters long as JSON, but the limit is ${maxEntryLength}`
}

/** Called after an entry has changed, with its previous value. */
export type OnChange<A> = (key: string, before: Value<A> | undefined) => void

/** The entries of one member, and their size. */
export class Entries<A> {
  readonly #values = new Map<string, Value<A>>()
  readonly #onChange: OnChange<A>
  #bytes = mapOverhead

  constructor(onChange: OnChange<A>) {
    this.#onChange = onChange
  }

  get values(): ReadonlyMap<string, Value<A>> {
    return this.#values
  }

  /** The size of a message with all entries. */
  get bytes(): number {
    return this.#bytes
  }

  /** Returns the bytes that `set` would add. */
  growth(key: string, next: Value<unknown> | undefined): number {
    return (next?.bytes ?? 0) - (this.#values.get(key)?.bytes ?? 0)
  }

  /** Sets an entry, or removes it. Returns whether it has changed. */
  set(key: string, next: Value<A> | undefined): boolean {
    const before = this.#values.get(key)
    if (before?.json === next?.json) return false
    this.#bytes += this.growth(key, next)
    if (next === undefined) this.#values.delete(key)
    else this.#values.set(key, next)
    this.#onChange(key, before)
    return true
  }

  clear(): void {
    for (const key of this.#values.keys()) this.set(key, undefined)
  }
}
