import type { Peer } from "@gc/core/Peer"

/** The content of a packet. */
export type Content =
  /** A beacon of another node. */
  | {
      readonly _tag: "Peer"
      /** Identifies the node. A later beacon with the same key replaces this one. */
      readonly key: string
      /** A peer for each address of the node; empty if it has none. */
      readonly peers: ReadonlyArray<Peer>
      /**
       * Increases when the node restarts. Of two beacons with the same key, the one with the higher generation wins.
       */
      readonly generation: number
      /** Whether the node has proved that it belongs to the cluster. Only such nodes get an answer. */
      readonly isAuthentic: boolean
      /** Whether a newer beacon of this node was received before. This one only shows that the node is alive. */
      readonly isLate?: boolean
    }
  /** A beacon of this node, which the network returned. */
  | { readonly _tag: "Own" }
  /** A packet that is ignored. Its `notice` is logged once for each `about`. */
  | { readonly _tag: "Junk"; readonly reason: string; readonly notice?: Notice }

export interface Notice {
  readonly about: string
  readonly text: string
  /** The reason in the manual's list of errors. */
  readonly code?: string
}

/** A result that has to be waited for if the cipher is asynchronous. */
export type Eventual<A> = A | Promise<A>

/** The format of beacons. */
export interface Format {
  /** The maximum number of peers. Further ones are ignored. */
  readonly capacity: number
  readonly encode: (wallTime: number) => Eventual<Uint8Array>
  /** `now` is in milliseconds of the monotonic clock. */
  readonly decode: (bytes: Uint8Array, host: string, wallTime: number, now: number) => Eventual<Content>
}

/** The maximum number of peers if beacons are not authenticated. */
export const maxUnauthenticated = 64
