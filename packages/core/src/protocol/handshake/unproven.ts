import { isLoopback, networkOf, siteOf } from "../wire/hosts.ts"

/**
 * A connection that hasn't authenticated yet. Its properties decide whether it is closed to make room for a new one.
 */
export interface Unproven {
  /** The peer's host, if it is known. */
  readonly host: string | undefined
  /**
   * How many steps of the handshake the connection has completed. It stays at 0 until the first complete and valid
   * message has arrived.
   */
  readonly progress: number
  /** When the last byte arrived on the connection, according to a monotonic clock. */
  readonly heardAt: number
}

/**
 * Chooses which connection to close when the limit is reached and a new one arrives, as specified in section 2.7 of the
 * GC/1 protocol. It looks at the network with the most connections, and picks the connection that has made the least
 * progress. If there is a tie, it picks the one that has been silent the longest. It returns `undefined` if there are
 * no connections.
 *
 * **Details**
 *
 * Going by silence alone would let a flood push out every slower connection. A few hundred sockets that reconnect as
 * soon as they are closed can replace all 64 connections in less than one round trip between two cities.
 *
 * A network is a single IPv4 address or an IPv6 /64. For IPv6, the /48 with the most connections is chosen first,
 * because an ordinary customer can have 256 of its /64s.
 */
export const makesRoom = <U extends Unproven>(waiting: Iterable<U>): U | undefined => {
  const [first, ...others] = largestGroup(largestGroup([...waiting], "site"), "network")
  return first === undefined ? undefined : others.reduce(leastAdvanced, first)
}

/** The limits that `UnprovenConnections` enforces. */
export interface UnprovenLimits {
  /** How many connections can be waiting in total. Default: 64, as in section 2.7 of the GC/1 protocol. */
  readonly max?: number | undefined
  /** How many connections can be waiting from a single host. Loopback is exempt. Default: no limit other than `max`. */
  readonly maxPerHost?: number | undefined
}

/**
 * A bounded set of connections that haven't authenticated yet. When the set is full, a new connection always replaces
 * an existing one instead of being turned away.
 */
export class UnprovenConnections<U extends Unproven> implements Iterable<U> {
  readonly #all = new Set<U>()
  readonly #max: number
  readonly #maxPerHost: number

  constructor({ max = 64, maxPerHost = Number.POSITIVE_INFINITY }: UnprovenLimits = {}) {
    this.#max = max
    this.#maxPerHost = maxPerHost
  }

  /** `true` if adding another connection would replace an existing one. */
  get isFull(): boolean {
    return this.#all.size >= this.#max
  }

  /** Checks whether a host has reached its limit. If it has, refuse its next connection. */
  isCrowded(host: string | undefined): boolean {
    if (host === undefined || this.#all.size < this.#maxPerHost || isLoopback(host)) return false
    let same = 0
    for (const each of this.#all) if (each.host === host) same++
    return same >= this.#maxPerHost
  }

  /** Checks whether a connection is still in the set. */
  has(connection: U): boolean {
    return this.#all.has(connection)
  }

  /** Adds a connection. If that replaces another connection, the replaced one is returned, and you have to close it. */
  add(connection: U): U | undefined {
    const leaving = this.isFull ? makesRoom(this.#all) : undefined
    if (leaving !== undefined) this.#all.delete(leaving)
    this.#all.add(connection)
    return leaving
  }

  /** Removes a connection that has authenticated or closed. Returns `false` if it wasn't in the set. */
  delete(connection: U): boolean {
    return this.#all.delete(connection)
  }

  [Symbol.iterator](): IterableIterator<U> {
    return this.#all.values()
  }
}

interface Origin {
  readonly site: string
  readonly network: string
}

/**
 * Caches the network and site of each connection's host, so that a flood doesn't parse every waiting address again for
 * each new connection.
 */
const origins = new WeakMap<Unproven, Origin>()

const originOf = (connection: Unproven): Origin =>
  origins.getOrInsertComputed(connection, ({ host = "" }) => ({ site: siteOf(host), network: networkOf(host) }))

/**
 * Groups connections by site or by network, and returns those in the largest group, or in all groups that tie for it.
 */
const largestGroup = <U extends Unproven>(waiting: ReadonlyArray<U>, by: keyof Origin): ReadonlyArray<U> => {
  const groups = Map.groupBy(waiting, (each) => originOf(each)[by])
  const most = Math.max(...[...groups.values()].map((same) => same.length))
  return [...groups.values()].filter((same) => same.length === most).flat()
}

const leastAdvanced = <U extends Unproven>(one: U, other: U): U => {
  if (other.progress !== one.progress) return other.progress < one.progress ? other : one
  return other.heardAt < one.heardAt ? other : one
}
