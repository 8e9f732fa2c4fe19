/** What an `Exchange` knows about its subscriptions, and about the peers that publish to them. `exchange.ts` explains the mechanism. */
import type { Told } from "./announcer.ts"
import type { FrameQueue } from "./frameQueue.ts"
import type { Payload } from "./frames.ts"
import type { Withholder } from "./withholder.ts"

/** Receives the events of a subscription. It may publish and subscribe from these calls. */
export interface Listener {
  /** Called once. From then on, each message that is published either arrives or is reported as a gap. */
  readonly onReady: () => void
  /** Called for each message. The payload may be kept. If `isShared` is set, other listeners may keep it too, so don't change it. */
  readonly onMessage: (from: string, payload: Payload, isShared: boolean) => void
  readonly onGap: (from: string) => void
}

export interface Peer {
  readonly node: string
  readonly pair: number
  readonly queue: FrameQueue
  /** It is `undefined` until the peer sends a filter. */
  withholder: Withholder | undefined
  readonly told: Told
  /** The age of the peer's next message, if its last frame has ended with one. */
  age: number
  readonly waits: Map<Cohort, Wait>
  /** The number of the first frame to it. */
  readonly greeting: number
  /** The number of the last frame that the peer is known to have handled. */
  answered: number
  /** The number of the peer's last frame whose messages have all been delivered. */
  delivered: number
  isAlive: boolean
  hasSaidGoodbye: boolean
  /** Whether frames are about to be sent, or are waiting for the host to have room. */
  isBusy: boolean
  /** Passes the queued frames to the host, as far as it has room. */
  readonly send: () => void
}

/** Subscriptions that wait for the same answers. They share their waits, because a node may start very many at once. */
export type Cohort = Set<Subscription>

/**
 * A cohort's wait for a peer to acknowledge the frame with this number. Until then, it gets none of the peer's
 * messages.
 */
interface Wait {
  readonly number: number
  /**
   * Whether messages may be missed before the peer acknowledges the frame. The subscription then gets a gap when it
   * does, and `onReady` doesn't wait for it.
   */
  endsInGap: boolean
}

/** A topic that has subscriptions. */
export interface Topic {
  readonly subscriptions: Set<Subscription>
  readonly place: number
  /** The number of the last frame that had been begun once it was announced. */
  readonly announced: number
}

export interface Subscription {
  readonly beganAt: number
  /** The peers whose messages it got before they knew of it. It must get all their later ones, however old those are. */
  heard: Set<Peer> | undefined
  readonly listener: Listener
  /** Subscriptions are numbered in the order in which they began. */
  readonly number: number
  /** The number of peers for whose answers `onReady` is waiting. */
  awaited: number
  /** It is `undefined` if the subscription has never had a `Wait`. */
  cohort: Cohort | undefined
  isEnded: boolean
}

export const waitOf = ({ cohort }: Subscription, { waits }: Peer): Wait | undefined => cohort && waits.get(cohort)

/**
 * Whether a withheld message is certainly older than a subscription, and than all that it has had from this peer. Its way here only
 * makes it older than `age` says, so the two clocks needn't agree on anything but their speed.
 */
export const isOlder = (age: number, { beganAt, heard }: Subscription, peer: Peer, now: () => number): boolean =>
  heard?.has(peer) !== true && age > 1.1 * (now() - beganAt) + 1
