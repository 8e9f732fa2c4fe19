import type { Value } from "./entries.ts"
import { partsOf } from "./groups.ts"
import { partRoom } from "./messages.ts"
import { Published } from "./published.ts"
import { WaitingRoom } from "./waitingRoom.ts"

/**
 * As many of this node's entries as fit into one message. A reader without the capability `largePresence` gets these,
 * because it would drop a larger map altogether. It knows no groups either, so their entries are left out.
 */
export class Excerpt<A> {
  readonly published: Published<A>
  readonly room: WaitingRoom<A>

  constructor(session: number, values: Iterable<readonly [id: string, value: Value<A>]>) {
    this.published = new Published(session, () => {}, 1)
    this.room = new WaitingRoom(this.published.entries, partRoom)
    for (const [id, value] of values) this.set(id, value)
  }

  /** Passes on a change of this node's entries. */
  set(id: string, value: Value<A> | undefined): void {
    if (partsOf(id)[0] === undefined) this.room.set(id, value)
  }
}
