import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Publication } from "../../Presence.ts"
import { EntryInvalid, PresenceError, PresenceFull } from "../../PresenceError.ts"
import { type Entries, maxMessageBytes } from "../../protocol/presence/entries.ts"
import { show } from "../options/optionValues.ts"
import type { Mismatch } from "../jsonValues.ts"
import type { ValueCodec } from "./valueCodec.ts"

/** Writes the entries of this node. An entry has the value that was written last, and ends with its last publication. */
export class Publications<A> {
  readonly #name: string
  readonly #entries: Entries<A | Mismatch>
  readonly #codec: ValueCodec<A>
  /** The number of publications of each key. */
  readonly #counts = new Map<string, number>()

  constructor(name: string, entries: Entries<A | Mismatch>, codec: ValueCodec<A>) {
    this.#name = name
    this.#entries = entries
    this.#codec = codec
  }

  publish(key: string, value: A): Effect.Effect<Publication<A>, PresenceError, Scope.Scope> {
    return Effect.suspend(() => {
      let isOpen = true
      const update = (next: A) => Effect.suspend(() => (isOpen ? this.#write(key, next, 0) : Effect.void))
      const end = () => {
        isOpen = false
        this.#count(key, -1)
        return Effect.void
      }
      const begin = Effect.suspend(() => this.#write(key, value, 1))
      return Effect.as(Effect.acquireRelease(begin, end), { update })
    })
  }

  #write(key: string, given: A, added: number): Effect.Effect<void, PresenceError> {
    const value = this.#codec.encode(key, given)
    if (typeof value === "string") return this.#fail(key, new EntryInvalid({ detail: value }))
    const bytes = this.#entries.bytes + this.#entries.growth(key, value)
    if (bytes > maxMessageBytes) return this.#fail(key, new PresenceFull({ bytes, limit: maxMessageBytes }))
    this.#count(key, added)
    this.#entries.set(key, value)
    return Effect.void
  }

  #count(key: string, added: number): void {
    const count = (this.#counts.get(key) ?? 0) + added
    if (count > 0) return void this.#counts.set(key, count)
    this.#counts.delete(key)
    this.#entries.set(key, undefined)
  }

  #fail(key: unknown, reason: PresenceError["reason"]): Effect.Effect<never, PresenceError> {
    return Effect.fail(
      new PresenceError({ presence: this.#name, key: typeof key === "string" ? key : show(key), reason })
    )
  }
}
