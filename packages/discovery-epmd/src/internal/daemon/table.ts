import { encodeDump, encodeNames, type Entry, maxBytes } from "../codec.ts"

interface Record {
  readonly entry: Entry
  /** Identifies the connection that made the registration. The name is removed when that connection closes. */
  readonly handle: number
}

/** The registrations of a daemon. */
export class Table {
  readonly #records = new Map<string, Record>()
  readonly #maxNames: number
  #creation: number
  #listing: Buffer | undefined

  /**
   * Each registration gets a new creation number, counting up from `creation`. Pass the start time in seconds, so that
   * a restarted daemon doesn't repeat the numbers.
   */
  constructor(maxNames: number, creation: number) {
    this.#maxNames = maxNames
    this.#creation = creation
  }

  get size(): number {
    return this.#records.size
  }

  /**
   * Registers a name and returns its creation. Returns `undefined` if it is taken or too long, or the table is full.
   */
  register(entry: Entry, handle: number): number | undefined {
    if (entry.name.length > maxBytes.name || entry.extra.length > maxBytes.extra) return undefined
    if (this.size >= this.#maxNames || this.#records.has(entry.name)) return undefined
    this.#records.set(entry.name, { entry, handle })
    this.#listing = undefined
    return (this.#creation = (this.#creation + 1) >>> 0)
  }

  unregister(name: string): void {
    this.#records.delete(name)
    this.#listing = undefined
  }

  find(name: string): Entry | undefined {
    return this.#records.get(name)?.entry
  }

  /** Encodes the response to NAMES. All clients share one buffer, so that many slow ones do not use up the memory. */
  names(port: number): Buffer {
    return (this.#listing ??= encodeNames(
      port,
      Array.from(this.#records.values(), ({ entry }) => entry)
    ))
  }

  /** Encodes the response to DUMP. */
  dump(port: number): Buffer {
    return encodeDump(
      port,
      Array.from(this.#records.values(), ({ entry, handle }) => ({ name: entry.name, port: entry.port, handle }))
    )
  }
}
