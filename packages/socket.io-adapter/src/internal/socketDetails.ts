import type { Warn } from "./clusterOfServers.ts"
import { isEncodable } from "./wire.ts"

/** A socket as `fetchSockets` returns it on another server. The program may have assigned any value to `data`. */
export interface SocketDetails {
  readonly id: string
  readonly handshake: object
  readonly rooms: ReadonlyArray<string>
  readonly data: unknown
}

/** The part of a socket of this server that `fetchSockets` returns on others. */
export interface LocalSocket extends Omit<SocketDetails, "rooms"> {
  readonly rooms: Iterable<string>
}

/**
 * Copies the details of a socket without calling any getter. Like socket.io's own adapters, it
 * omits the handshake's session store, which may be circular.
 */
export const detailsOf = ({ data, handshake, id, rooms }: LocalSocket): SocketDetails => {
  const { sessionStore: _, ...others } = Object.getOwnPropertyDescriptors(
    handshake as { readonly sessionStore?: unknown }
  )
  return { id, handshake: Object.defineProperties({}, others), rooms: [...rooms], data }
}

/** Returns the keys of an object. Arrays have none, nor has a revoked proxy. */
const keysOf = (value: object): ReadonlyArray<string> => {
  try {
    return Array.isArray(value) ? [] : Object.keys(value)
  } catch {
    return []
  }
}

/** Nests a value as deeply as a reply nests the data and the handshake of a socket, because those levels count towards the limit. */
const asInReply = (value: unknown): unknown => ({ data: { sockets: [{ value }] } })

/** Removes the values of a socket that JSON cannot represent, so that the others arrive. Calls `warn` with their names. */
export const withoutUnencodable = (socket: SocketDetails, warn: Warn, limit: number): SocketDetails => {
  const encodable = (name: "data" | "handshake"): unknown => {
    const value = socket[name] as Readonly<Record<string, unknown>>
    if (isEncodable(() => asInReply(value), limit)) return value
    const removed: Array<string> = []
    const kept: Array<readonly [key: string, value: unknown]> = []
    for (const key of keysOf(value)) {
      if (isEncodable(() => asInReply([value[key]]), limit)) kept.push([key, value[key]])
      else removed.push(`${name}.${key}`)
    }
    const without = removed.length > 0 ? removed.join(", ") : name
    const text =
      `fetchSockets on other servers will return the socket ${socket.id} without ${without}, which cannot be ` +
      "converted to JSON"
    warn("details", text)
    return Object.fromEntries(kept)
  }
  return { ...socket, data: encodable("data"), handshake: encodable("handshake") as object }
}
