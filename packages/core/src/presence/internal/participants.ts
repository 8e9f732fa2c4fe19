import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import type { NodeName } from "../../nodes/NodeName.ts"
import { groupAndKeyOf } from "../protocol/groups.ts"
import { announcedSession } from "../protocol/names.ts"
import { Replica } from "../protocol/replica.ts"
import type { Extension, MemberChange } from "../../cluster/internal/types/extension.ts"
import type { Readers } from "./readers.ts"
import { Mismatch } from "../../safeguards/internal/jsonValues.ts"
import type { Kept, ValueCodec } from "./valueCodec.ts"
import type { View } from "./view.ts"

/** The other components of a presence that `Participants` uses. */
interface Parts<A> {
  readonly name: string
  readonly view: View<A>
  readonly readers: Readers<Kept<A>>
  readonly codec: ValueCodec<A>
  readonly log: Extension["log"]
  /** Counts a message that was discarded in whole or in part. */
  readonly onInvalid: () => void
}

/** The other members that have opened a presence, and their entries. */
export class Participants<A> {
  readonly #parts: Parts<A>
  readonly #replicas = new Map<string, Replica<Kept<A>>>()
  /** The reachable members that have opened the presence, but whose entries haven't arrived yet. */
  readonly #awaited = new Set<string>()
  readonly #hasArrived = Latch.makeUnsafe()

  constructor(parts: Parts<A>) {
    this.#parts = parts
  }

  /**
   * Waits until the entries of all reachable participants have arrived. It then yields, so that the app's code never
   * runs in the middle of the node's own processing.
   */
  readonly synced: Effect.Effect<void> = Effect.suspend(() => {
    if (this.#awaited.size === 0) return Effect.void
    this.#hasArrived.closeUnsafe()
    return this.#hasArrived.await.pipe(Effect.andThen(Effect.yieldNow), Effect.andThen(this.synced))
  })

  /**
   * Handles a membership event. A member's entries are dropped when it is gone, or has closed or reopened the presence.
   */
  onEvent({ member }: MemberChange, announced: string | undefined): void {
    const { readers, view } = this.#parts
    const node = member.name
    const session = announcedSession(announced)
    if (session !== this.#replicas.get(node)?.session) {
      this.#replicas.get(node)?.entries.clear()
      this.#remove(node)
      if (session !== undefined) {
        const replica = new Replica(session, view.listenerOf(node))
        this.#replicas.set(node, replica)
        view.members.set(node, replica.entries)
        readers.add(node)
      }
    }
    if (this.#replicas.get(node)?.isAwaited === true && member.state !== "unreachable") this.#awaited.add(node)
    else this.#stopAwaiting(node)
  }

  /** Applies a message from a participant. The bytes are only valid until this method returns. */
  onMessage(from: string, message: Uint8Array): void {
    const replica = this.#replicas.get(from)
    if (replica === undefined) return
    const { codec, log, name } = this.#parts
    let mismatch: { readonly group?: string; readonly key: string; readonly detail: string } | undefined
    const problem = replica.read(message, (id, parsed) => {
      const value = codec.decode(parsed)
      if (value instanceof Mismatch) {
        const [group, key] = groupAndKeyOf(id)
        mismatch ??= { ...(group !== undefined && { group }), key, detail: value.detail }
      }
      return value
    })
    if (!replica.isAwaited) this.#stopAwaiting(from)
    if (problem === undefined && mismatch === undefined) return
    this.#parts.onInvalid()
    const text =
      problem === undefined
        ? `skipped an entry from ${from}, because it does not match the schema of the presence ${name}; use the same schema on all nodes`
        : `dropped the entries from ${from} in the presence ${name}: ${problem}; check that both nodes run compatible releases of gc`
    log("Warn", `presence ${name} ${problem === undefined} ${from}`, text, { presence: name, peer: from, ...mismatch })
  }

  /** Whether the entries of a participant have not arrived, or were refused. */
  lacks(node: string): boolean {
    return this.#replicas.get(node)?.isKnown === false
  }

  end(): void {
    for (const node of this.#replicas.keys()) this.#remove(node as NodeName)
  }

  #remove(node: NodeName): void {
    this.#replicas.delete(node)
    this.#parts.view.members.delete(node)
    this.#parts.readers.remove(node)
    this.#stopAwaiting(node)
  }

  #stopAwaiting(node: string): void {
    if (this.#awaited.delete(node) && this.#awaited.size === 0) this.#hasArrived.openUnsafe()
  }
}
