import type * as Transport from "@gc/core/Transport"
import type { Endpoint } from "./endpoint.ts"
import type { MemoryListener } from "./memoryListener.ts"
import type { Paths } from "./paths.ts"
import type { Timeline } from "./timeline.ts"

/** Something that happened in a simulated network. */
export interface NetworkEvent {
  /** When the event happened, in milliseconds on the network's clock. */
  readonly at: number
  readonly event:
    | "listening"
    | "dialing"
    | "refused"
    | "connected"
    | "sent"
    | "arrived"
    | "lost"
    | "closed"
    | "reset"
    | "partition"
    | "heal"
    | "blackhole"
    | "loss"
    | "latency"
    | "cut"
    | "pause"
    | "resume"
    | "kill"
    | "restart"
  /** The address or host that the event came from, or an empty string if there is none. */
  readonly from: string
  readonly to: string
  /** The number of bytes on the wire, including length prefixes. This is 0 for events that carry no data. */
  readonly bytes: number
}

/** A host, which can be paused, killed and restarted. */
export interface Machine {
  readonly name: string
  readonly listeners: Map<number, MemoryListener>
  readonly dials: Set<{ readonly fail: (reason: Transport.TransportReason) => void; readonly wake: () => void }>
  /**
   * Callbacks for the timers that came due while the machine was paused. They run when it resumes.
   */
  readonly sleepers: Set<() => void>
  paused: boolean
  up: boolean
  portsTaken: number
}

/** The shared state of a simulated network. */
export interface Simulation {
  readonly timeline: Timeline
  readonly paths: Paths
  /** The number of unread bytes, including those in flight, at which a sender waits. */
  readonly window: number
  /** The ends of open connections. */
  readonly endpoints: Set<Endpoint>
  readonly machine: (name: string) => Machine
  readonly isKnown: (name: string) => boolean
  readonly record: (event: Omit<NetworkEvent, "at">) => void
}
