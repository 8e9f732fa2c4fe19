import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { NotConnected } from "../../cluster/ChannelError.ts"
import type { Extension } from "../../cluster/internal/types/extension.ts"
import type { Publication } from "../Presence.ts"
import { EntryInvalid, PresenceError, PresenceFull } from "../PresenceError.ts"
import { type Entries, isKey, maxEntryLength, maxKeyLength, maxMapBytes, type Value } from "../protocol/entries.ts"
import { groupAndKeyOf, type GroupName, idOf } from "../protocol/groups.ts"
import { WaitingRoom } from "../protocol/waitingRoom.ts"
import { show } from "../../options/internal/optionValues.ts"
import type { Kept, ValueCodec } from "./valueCodec.ts"

/** Why a presence that is no longer open refuses to publish or to wait. */
export const closed = "the presence has closed, or this node has left the cluster"

/**
 * One `publish` call that is still in effect. Those for the same entry form a linked list, ordered by their last write.
 */
export interface Written<A> {
  readonly id: string
  /** The value that was written last, or `undefined` once the publication has ended. */
  value: Value<Kept<A>> | undefined
  older: Written<A> | undefined
  newer: Written<A> | undefined
}

const failWith = (error: PresenceError | undefined): Effect.Effect<void, PresenceError> =>
  error === undefined ? Effect.void : Effect.fail(error)

/**
 * Writes this node's entries. If a key is published several times, its entry has the value that was written last. A
 * value for which there is no room waits until other entries have ended or shrunk.
 */
export class Publications<A> {
  readonly #name: string
  readonly #room: WaitingRoom<Kept<A>>
  readonly #codec: ValueCodec<A>
  readonly #extension: Extension
  readonly #newest = new Map<string, Written<A>>()

  constructor(name: string, entries: Entries<Kept<A>>, codec: ValueCodec<A>, extension: Extension) {
    this.#name = name
    this.#room = new WaitingRoom(entries, maxMapBytes)
    this.#codec = codec
    this.#extension = extension
  }

  /** Publishes an entry until the scope closes, and fails if it is invalid or has to wait. */
  publish(group: GroupName, key: string, value: A): Effect.Effect<Publication<A>, PresenceError, Scope.Scope> {
    const begin = Effect.suspend(() => {
      const written = this.begin(group, key, value)
      return written instanceof PresenceError ? Effect.fail(written) : Effect.succeed(written)
    })
    const end = (written: Written<A>) => Effect.sync(() => this.end(written))
    return Effect.flatMap(Effect.acquireRelease(begin, end), (written) => {
      const update = (next: A) => Effect.suspend(() => failWith(this.update(written, next) ?? this.refusalOf(written)))
      const refusal = this.refusalOf(written)
      return refusal === undefined ? Effect.succeed({ update }) : Effect.fail(refusal)
    })
  }

  /** Publishes an entry until `end`. Returns an error instead if the entry is invalid, or the presence is closed. */
  begin(group: GroupName, key: string, value: A): Written<A> | PresenceError {
    if (!this.#extension.isOpen()) return this.#errorOf(group, key, new NotConnected({ detail: closed }))
    if (!isKey(key)) {
      const type = typeof key === "string" ? "" : `, but is of type ${typeof key}`
      const detail = `the key must be a string of 1 to ${maxKeyLength} characters${type}`
      return this.#errorOf(group, key, new EntryInvalid({ detail }))
    }
    // Measuring the entry would copy the name, however long it is.
    if (group !== undefined && group.length > maxEntryLength) {
      const detail = `the group's name is ${group.length} characters long, but the limit for a whole entry is ${maxEntryLength}`
      return this.#errorOf(group, key, new EntryInvalid({ detail }))
    }
    const written: Written<A> = { id: idOf(group, key), value: undefined, older: undefined, newer: undefined }
    return this.#write(written, value) ?? written
  }

  /** Replaces the value of a publication that hasn't ended. Returns an error if the value is invalid. */
  update(written: Written<A>, value: A): PresenceError | undefined {
    return written.value === undefined ? undefined : this.#write(written, value)
  }

  end(written: Written<A>): void {
    if (written.value === undefined) return
    this.#unlink(written)
    written.value = written.older = written.newer = undefined
    this.#set(written.id, this.#newest.get(written.id)?.value)
  }

  /** Returns a `PresenceFull` error for as long as the key of a publication is waiting for room. */
  refusalOf({ id, value }: Written<A>): PresenceError | undefined {
    const bytes = value && this.#room.bytesWanted(id)
    return bytes === undefined
      ? undefined
      : this.#errorOf(...groupAndKeyOf(id), new PresenceFull({ bytes, limit: maxMapBytes }))
  }

  #write(written: Written<A>, given: A): PresenceError | undefined {
    const { id } = written
    const value = this.#codec.encode(id, given)
    if (typeof value === "string") return this.#errorOf(...groupAndKeyOf(id), new EntryInvalid({ detail: value }))
    this.#makeNewest(written)
    written.value = value
    this.#set(id, value)
    return undefined
  }

  #makeNewest(written: Written<A>): void {
    const older = this.#newest.get(written.id)
    if (older === written) return
    if (written.value !== undefined) this.#unlink(written)
    if (older !== undefined) older.newer = written
    Object.assign(written, { older, newer: undefined })
    this.#newest.set(written.id, written)
  }

  #set(id: string, value: Value<Kept<A>> | undefined): void {
    if (!this.#room.set(id, value)) this.#warnOfWaiting()
    else if (!this.#room.isEmpty) this.#room.admit()
  }

  #warnOfWaiting(): void {
    const text =
      `new entries and values in the presence ${this.#name} stay invisible until there is room, because this node ` +
      `has reached its limit of ${maxMapBytes / 2 ** 20} MiB; publish fewer keys or shorter values`
    this.#extension.log("Warn", `presence full ${this.#name}`, text, { presence: this.#name })
  }

  #unlink({ id, newer, older }: Written<A>): void {
    if (older !== undefined) older.newer = newer
    if (newer !== undefined) newer.older = older
    else if (older !== undefined) this.#newest.set(id, older)
    else this.#newest.delete(id)
  }

  #errorOf(group: GroupName, key: unknown, reason: PresenceError["reason"]): PresenceError {
    return new PresenceError({
      presence: this.#name,
      ...(group !== undefined && { group }),
      key: typeof key === "string" ? key : show(key),
      reason
    })
  }
}
