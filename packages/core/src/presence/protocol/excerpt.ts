import type { Value } from "./entries.ts"
import { partRoom } from "./messages.ts"
import { Published } from "./published.ts"
import { WaitingRoom } from "./waitingRoom.ts"

/**
 * As many of this node's entries as fit into one message. A reader without the capability `largePresence` gets these,
 * because it would drop a larger map altogether.
 */
export class Excerpt<A> {
  readonly published: Published<A>
  readonly room: WaitingRoom<A>

  constructor(session: number, values: ReadonlyMap<string, Value<A>>) {
    this.published = new Published(session, () => {}, 1)
    this.room = new WaitingRoom(this.published.entries, partRoom)
    for (const [key, value] of values) this.room.set(key, value)
  }
}
