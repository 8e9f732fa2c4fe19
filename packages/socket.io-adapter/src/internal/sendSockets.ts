import type { Outcome } from "./backlog.ts"
import { type SocketDetails, withoutUnencodable } from "./socketDetails.ts"
import type { Warn } from "./clusterOfServers.ts"

/** The maximum number of sockets in one message. */
const socketsPerMessage = 100

/** Sends one batch of sockets. `more` says whether further batches follow. */
type Send = (sockets: ReadonlyArray<SocketDetails>, more: boolean) => Promise<Outcome>

/**
 * Retries a socket that could not be sent: first without the values that JSON can't represent, then
 * without its `data`. If that fails too, the socket is left out.
 */
const sendReduced = async (
  socket: SocketDetails,
  more: boolean,
  send: Send,
  warn: Warn,
  limit: number
): Promise<Outcome> => {
  const encodable = withoutUnencodable(socket, warn, limit)
  const outcome = await send([encodable], more)
  if (outcome !== "refused") return outcome
  const text =
    `fetchSockets on other servers will return the socket ${socket.id} without its data, because the data ` +
    "exceeds maxMessageSize; store less in socket.data, or raise maxMessageSize on every node"
  warn("details", text)
  const bare = await send([{ ...encodable, data: {} }], more)
  return bare === "refused" ? send([], more) : bare
}

/**
 * Replies to another server's `fetchSockets`, in as many messages as needed. A batch that is too
 * large or can't be encoded is split in half, until the offending socket is isolated. A lost
 * message ends the reply, because the receiver would not notice that sockets are missing.
 */
export const sendSockets = async (
  sockets: ReadonlyArray<SocketDetails>,
  send: Send,
  warn: Warn,
  limit: number,
  more = false
): Promise<Outcome> => {
  const outcome = sockets.length > socketsPerMessage ? "refused" : await send(sockets, more)
  const [first] = sockets
  if (outcome !== "refused" || first === undefined) return outcome
  if (sockets.length === 1) return sendReduced(first, more, send, warn, limit)
  const half = sockets.length >> 1
  const begun = await sendSockets(sockets.slice(0, half), send, warn, limit, true)
  return begun === "sent" ? sendSockets(sockets.slice(half), send, warn, limit, more) : begun
}
