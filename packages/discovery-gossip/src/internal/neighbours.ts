import * as Peer from "@gc/core/Peer"
import type { Content } from "./format.ts"

interface Neighbour {
  readonly peers: ReadonlyArray<Peer.Peer>
  readonly generation: number
  receivedAt: number
}

/** Extra time that allows for late timers and packets, in milliseconds. */
const grace = 500

/** The effect of a peer's beacon. */
export type BeaconEffect = "new" | "changed" | "known" | "older" | "full"

/** What `expire` has found: nothing, expired peers, or that no beacons arrive at all any more. */
export type ExpiryEffect = "none" | "some expired" | "all expired" | "silent"

/**
 * The nodes whose beacons are received.
 *
 * A peer expires after a lifetime without a beacon, but only while this node receives others, its own included. If it
 * receives none at all, the network may be the cause, and all peers are kept. Times are milliseconds of the monotonic
 * clock.
 */
export class Neighbours {
  readonly #all = new Map<string, Neighbour>()
  readonly #lifetime: number
  readonly #maxInterval: number
  /** If no beacon at all is received for longer than this, the cause is the network or this node, and not the peers. */
  readonly #maxGap: number
  readonly #capacity: number
  readonly #announces: boolean
  #receivedAt: number
  #isSilent = false

  constructor(
    settings: {
      readonly lifetime: number
      readonly maxInterval: number
      readonly capacity: number
      readonly announce: boolean
    },
    now: number
  ) {
    this.#lifetime = settings.lifetime
    this.#maxGap = Math.min(2 * settings.maxInterval, settings.lifetime)
    this.#maxInterval = settings.maxInterval
    this.#capacity = settings.capacity
    this.#announces = settings.announce
    this.#receivedAt = now
  }

  /** When the last beacon of this cluster was received, or else when this node began to listen. */
  get receivedAt(): number {
    return this.#receivedAt
  }

  get size(): number {
    return this.#all.size
  }

  /**
   * Handles any beacon of this cluster, this node's own included. After a gap, all peers get a whole lifetime again.
   */
  onBeacon(now: number): void {
    const gap = now - this.#receivedAt
    this.#receivedAt = now
    this.#isSilent = false
    if (gap > this.#maxGap) this.renewAll(now)
  }

  /** Gives all peers a whole lifetime again, because their beacons may have been dropped. */
  renewAll(now: number): void {
    for (const neighbour of this.#all.values()) neighbour.receivedAt = now
  }

  /** Excludes the time for which this process was suspended. Packets that arrived meanwhile are not read yet. */
  onPause(millis: number): void {
    this.#receivedAt += millis
    for (const neighbour of this.#all.values()) neighbour.receivedAt += millis
  }

  /** Handles the beacon of a peer. */
  onPeer(content: Extract<Content, { readonly _tag: "Peer" }>, now: number): BeaconEffect {
    this.onBeacon(now)
    const { generation, isLate = false, key, peers } = content
    const known = this.#all.get(key)
    if (known === undefined && this.#all.size >= this.#capacity) return "full"
    if (known !== undefined && known.generation > generation) return "older"
    if (known !== undefined && known.generation === generation && isLate) {
      known.receivedAt = now
      return "known"
    }
    this.#all.set(key, { peers, generation, receivedAt: now })
    if (known === undefined || known.generation < generation) return "new"
    return fingerprint(known.peers) === fingerprint(peers) ? "known" : "changed"
  }

  /** Removes expired peers. Returns "silent" once when no beacons are received any more. */
  expire(now: number): ExpiryEffect {
    const gap = now - this.#receivedAt
    if (gap >= this.#silenceTimeout()) {
      const wasSilent = this.#isSilent
      this.#isSilent = true
      return wasSilent ? "none" : "silent"
    }
    if (gap > this.#maxGap) return "none"
    const before = this.#all.size
    for (const [key, { receivedAt }] of this.#all) if (now - receivedAt >= this.#lifetime) this.#all.delete(key)
    if (this.#all.size === before) return "none"
    return this.#all.size === 0 ? "all expired" : "some expired"
  }

  /**
   * How long this node may receive no beacon at all before it counts as cut off. A node that sends should at least
   * receive its own beacons. A node that only listens and knows no peer waits until every other node has had time to
   * send one.
   */
  #silenceTimeout(): number {
    if (this.#announces || this.#all.size > 0) return this.#lifetime
    return Math.min(this.#lifetime, this.#maxInterval + grace)
  }

  /** Returns a peer for each address of each node. */
  peers(): ReadonlyArray<Peer.Peer> {
    return [...this.#all.values()].flatMap(({ peers }) => peers)
  }
}

/** Returns a string for comparing two sets of peers, whatever their order. */
export const fingerprint = (peers: ReadonlyArray<Peer.Peer>): string => peers.map(Peer.format).toSorted().join("\n")
