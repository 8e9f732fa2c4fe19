import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import type { OwnExtension } from "../../cluster/internal/extension/privateParts.ts"
import type { OptionInvalid } from "../../errors/ClusterError.ts"
import { listName } from "../protocol/names.ts"

/** The metadata value of each name that this node serves. Callers accept any digit (GC/1 section 11). */
const servedHere = "3"

interface Entry {
  readonly key: string
  readonly value: string
}

/**
 * Publishes as many of the names that this node serves as fit into its metadata. If some don't fit, `listName` tells callers to
 * request the whole list. A name that didn't fit isn't moved in later, so closing thousands of names causes few updates.
 */
export class PublishedNames {
  readonly #room: OwnExtension["spareRoom"]
  readonly #served = new Set<string>()
  #revision = 0
  /** Whether a member has fetched the list since its revision last changed. */
  #isRead = false

  constructor(room: OwnExtension["spareRoom"]) {
    this.#room = room
    room.notesFor = (shown) => {
      // Pad the revision to a fixed length, so that incrementing it can't make the metadata too large.
      const value = `${servedHere} ${this.#revision.toString(36).padStart(8, "0")}`
      return shown < this.#served.size ? [{ key: listName, value }] : []
    }
  }

  /** Publishes a name until the scope closes. */
  serve(name: string): Effect.Effect<void, OptionInvalid, Scope.Scope> {
    const entry: Entry = { key: name, value: servedHere }
    const add = Effect.suspend(() => this.#add(entry) ?? Effect.void)
    return Effect.acquireRelease(add, () => Effect.sync(() => this.#remove(entry)))
  }

  /** Returns all names, separated by spaces, for a member that has requested the list. */
  read(): string {
    this.#isRead = true
    return [...this.#served].join(" ")
  }

  #add(entry: Entry): OptionInvalid | undefined {
    const invalid = this.#room.check(entry)
    if (invalid !== undefined) return invalid
    const isListed = this.#room.spareCount < this.#served.size
    this.#served.add(entry.key)
    const isRevised = this.#revise()
    if (isListed) return isRevised ? void this.#room.republish() : undefined
    const refusal = this.#room.addSpare(entry)
    if (refusal !== undefined) this.#served.delete(entry.key)
    return refusal
  }

  #remove(entry: Entry): void {
    this.#served.delete(entry.key)
    const wasShown = this.#room.removeSpare(entry)
    if (this.#revise() || wasShown || this.#room.spareCount === this.#served.size) this.#room.republish()
  }

  /**
   * Increments the revision of the list, but only if a member has read the current one. A thousand changes in a row therefore
   * publish one revision. Returns whether it did.
   */
  #revise(): boolean {
    if (!this.#isRead) return false
    this.#isRead = false
    this.#revision++
    return true
  }
}
