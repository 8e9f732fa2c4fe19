import * as Effect from "effect/Effect"
import * as Latch from "effect/Latch"
import { type Unproven, UnprovenConnections } from "../../protocol/handshake/unproven.ts"
import type { DropReason } from "./notices.ts"
import type { Wire } from "./wire.ts"

/**
 * The minimum size of a TLS 1.3 ClientHello, in bytes: its random and key share take 64, and the extensions for a
 * pre-shared key or certificates the rest.
 */
const leastHello = 128

/**
 * The properties that a `Backlog` needs from an incoming socket.
 *
 * @category models
 * @since 0.1.0
 */
export interface Incoming {
  readonly remoteAddress?: string | undefined
  readonly bytesRead: number
  destroy(): unknown
}

/** An incoming connection that `accept` hasn't returned yet. Its `wire` is set once its handshake has finished. */
export class Pending implements Unproven {
  readonly host: string | undefined
  socket: Incoming
  /** The reason to record in the metrics if the connection closes during its handshake. */
  reason: DropReason = "handshake"
  wire: Wire | undefined
  /** Whether its TLS handshake has finished. Bun doesn't count the bytes that a handshake reads. */
  isSecured?: boolean
  /** When the connection was last active, as a sequence number that all connections in the backlog share. */
  heardAt: number

  constructor(socket: Incoming, heardAt: number) {
    this.host = socket.remoteAddress
    this.socket = socket
    this.heardAt = heardAt
  }

  get progress(): number {
    if (this.wire !== undefined) return 2
    return this.isSecured !== true && this.socket.bytesRead < leastHello ? 0 : 1
  }
}

/**
 * Holds up to `max` incoming connections that are still in their handshake or are waiting for `accept`. If another one
 * arrives when the backlog is full, an older one is closed, as chosen by `makesRoom`.
 */
export class Backlog {
  readonly #drop: (reason: DropReason) => void
  readonly #pending: UnprovenConnections<Pending>
  readonly #ready: Set<Pending> = new Set()
  readonly #changed = Latch.makeUnsafe()
  #heard = 0
  #closed = false

  constructor(max: number, drop: (reason: DropReason) => void) {
    this.#pending = new UnprovenConnections({ max })
    this.#drop = drop
  }

  get closed(): boolean {
    return this.#closed
  }

  /** Adds a connection whose handshake is about to start. */
  add(socket: Incoming): Pending {
    const pending = new Pending(socket, this.#heard++)
    const leaving = this.#pending.add(pending)
    if (leaving !== undefined) {
      this.#discard(leaving)
      this.#drop("evicted")
    }
    return pending
  }

  /** Records that bytes have just arrived on a connection. */
  heard(pending: Pending): void {
    pending.heardAt = this.#heard++
  }

  /** Marks a connection as ready, so that `take` can return it. It has no effect if the connection has been dropped. */
  ready(pending: Pending, socket: Incoming, wire: Wire): void {
    if (!this.#pending.has(pending)) return
    pending.socket = socket
    pending.wire = wire
    this.heard(pending)
    this.#ready.add(pending)
    this.#changed.openUnsafe()
  }

  /**
   * Closes a connection and records the reason in the metrics. It has no effect if the connection has already been
   * taken or dropped.
   */
  drop(pending: Pending, reason: DropReason): void {
    if (this.remove(pending)) this.#drop(reason)
  }

  /**
   * Closes a connection without recording it in the metrics. Returns `false` if it has already been taken or dropped.
   */
  remove(pending: Pending): boolean {
    if (!this.#pending.delete(pending)) return false
    this.#discard(pending)
    return true
  }

  #discard(pending: Pending): void {
    this.#ready.delete(pending)
    pending.socket.destroy()
  }

  /** Removes and returns the connection that has been ready the longest, if there is one. */
  take(): Wire | undefined {
    const [pending] = this.#ready
    if (pending === undefined) return undefined
    this.#ready.delete(pending)
    this.#pending.delete(pending)
    return pending.wire
  }

  /** Waits until it is worth calling `take` again, or until the backlog is closed. */
  readonly changed: Effect.Effect<void> = Effect.suspend(() => {
    if (!this.#closed && this.#ready.size === 0) this.#changed.closeUnsafe()
    return this.#changed.await
  })

  close(): void {
    this.#closed = true
    for (const pending of this.#pending) this.drop(pending, "closing")
    this.#changed.openUnsafe()
  }
}
