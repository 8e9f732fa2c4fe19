/**
 * Moves clients that connected before `io.adapter(…)` to the new adapter. A socket keeps the adapter that it was created with,
 * so no broadcast would otherwise reach it until it reconnects.
 */
import type { Adapter } from "socket.io-adapter"

/** The part of a socket.io socket that this needs. socket.io declares `adapter` as private. */
export interface LateSocket {
  readonly id: string
  adapter: Adapter
}

/**
 * Gives a socket to another adapter, with its rooms. The old adapter emits no event, because the app would take that for a
 * client that has left.
 */
export const moveSocket = (socket: LateSocket, adapter: Adapter): void => {
  const { id, adapter: old } = socket
  const rooms = new Set(old.sids.get(id))
  old.sids.delete(id)
  for (const room of rooms) old.rooms.get(room)?.delete(id)
  socket.adapter = adapter
  void adapter.addAll(id, rooms)
}

export const lateWarning: string =
  "some clients connected before the adapter was set, so they have missed the broadcasts of other servers until now; wait for " +
  "join() and set the adapter before your server listens"
