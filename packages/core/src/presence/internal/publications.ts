import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { Publication } from "../Presence.ts"
import { EntryInvalid, PresenceError, PresenceFull } from "../PresenceError.ts"
import { type Entries, maxMessageBytes, type Value } from "../protocol/entries.ts"
import { show } from "../../options/internal/optionValues.ts"
import type { Mismatch } from "../../safeguards/internal/jsonValues.ts"
import type { ValueCodec } from "./valueCodec.ts"

/**
 * One `publish` call that is still in effect. Those for the same key form a linked list, ordered by their last write.
 */
interface Written<A> {
  value: Value<A> | undefined
  older: Written<A> | undefined
  newer: Written<A> | undefined
}

/** Writes this node's entries. If a key is published several times, its entry has the value that was written last. */
export class Publications<A> {
  readonly #name: string
  readonly #entries: Entries<A | Mismatch>
  readonly #codec: ValueCodec<A>
  readonly #newest = new Map<string, Written<A>>()

  constructor(name: string, entries: Entries<A | Mismatch>, codec: ValueCodec<A>) {
    this.#name = name
    this.#entries = entries
    this.#codec = codec
  }

  publish(key: string, value: A): Effect.Effect<Publication<A>, PresenceError, Scope.Scope> {
    return Effect.suspend(() => {
      const written: Written<A> = { value: undefined, older: undefined, newer: undefined }
      const update = (next: A) =>
        Effect.suspend(() => (written.value === undefined ? Effect.void : this.#write(key, next, written)))
      const begin = Effect.suspend(() => this.#write(key, value, written))
      const end = () => Effect.sync(() => this.#end(key, written))
      return Effect.as(Effect.acquireRelease(begin, end), { update })
    })
  }

  #write(key: string, given: A, written: Written<A>): Effect.Effect<void, PresenceError> {
    const value = this.#codec.encode(key, given)
    if (typeof value === "string") return this.#fail(key, new EntryInvalid({ detail: value }))
    const bytes = this.#bytesWith(key, value)
    if (bytes > maxMessageBytes) return this.#fail(key, new PresenceFull({ bytes, limit: maxMessageBytes }))
    if (written.value !== undefined) this.#unlink(key, written)
    const older = this.#newest.get(key)
    if (older !== undefined) older.newer = written
    Object.assign(written, { value, older, newer: undefined })
    this.#newest.set(key, written)
    this.#entries.set(key, value)
    return Effect.void
  }

  #end(key: string, written: Written<A>): void {
    this.#unlink(key, written)
    Object.assign(written, { value: undefined, older: undefined, newer: undefined })
    const value = this.#newest.get(key)?.value
    // Fall back to the previous publication's value, unless that no longer fits. The entry then keeps its current
    // value.
    if (this.#bytesWith(key, value) <= maxMessageBytes) this.#entries.set(key, value)
  }

  #unlink(key: string, { newer, older }: Written<A>): void {
    if (older !== undefined) older.newer = newer
    if (newer !== undefined) newer.older = older
    else if (older !== undefined) this.#newest.set(key, older)
    else this.#newest.delete(key)
  }

  #bytesWith(key: string, value: Value<A> | undefined): number {
    return this.#entries.bytes + this.#entries.growth(key, value)
  }

  #fail(key: unknown, reason: PresenceError["reason"]): Effect.Effect<never, PresenceError> {
    return Effect.fail(
      new PresenceError({ presence: this.#name, key: typeof key === "string" ? key : show(key), reason })
    )
  }
}
