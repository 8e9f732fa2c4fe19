/** Decides the state of a gate. `readerDrain.ts` explains what gates are for, and polls the facts that this rule needs. */
import type { GateState } from "../../../protocol/wire/linkFrames.ts"

/** The longest time for which a stopping node pauses its senders, in milliseconds. It then refuses them, so that no broadcast waits. */
export const longestPause = 500

/**
 * A drain is `working` while any work is running, and otherwise `settling`, which takes a round trip. If that brings more work,
 * the drain is `working` again. Once its readers have finished, it has `ended`, and `longestPause` later it is `released`.
 */
export type Stage = "working" | "settling" | "ended" | "released"

/**
 * A drain waits for the readers of some `layers`, for all those of a leaving `node`, or for `fibers` of the app. Only the
 * fibers keep running after their drain, until the finalizers before theirs have ended.
 */
export type Kind = "layers" | "fibers" | "node"

/** What a drain knows about a reader and its channel. */
export interface Facts {
  readonly kind: Kind
  readonly isStopping: boolean
  readonly isAppChannel: boolean
  /** Whether the reader has stopped taking new messages. */
  readonly isClosed?: boolean
  /** Whether nothing reads the channel any more. */
  readonly isUnread?: boolean
  /** The milliseconds since the gate was set, if the drain is pausing it, and otherwise 0. */
  readonly pausedFor?: number
}

/** What a user needs of a gate. `kept` leaves its earlier need as it is. */
export type Need = GateState | "kept"

/** Returns what a drain needs of a reader's gate. */
export const needOf = (stage: Stage, facts: Facts): Need => {
  const { isAppChannel, isClosed = false, isStopping, isUnread = false, kind, pausedFor = 0 } = facts
  if (stage === "working" || stage === "settling") {
    // Broadcasts have left this node out by then, so its reader would miss some without a gap if the gate opened again.
    const hasExpired = isAppChannel && isStopping && pausedFor >= longestPause
    if (isClosed || hasExpired) return "closed"
    return stage === "working" ? "open" : "paused"
  }
  if (kind === "node") return stage === "ended" ? "kept" : "closed"
  // A reader that is still running must not get later broadcasts after it has missed some.
  const hasMissed = kind === "fibers" && isClosed
  if (isAppChannel && (hasMissed || (isStopping && isUnread))) return "closed"
  return stage === "ended" ? "kept" : "open"
}

/**
 * Returns the state that the node announces, `waited` milliseconds after the gate was set. That is the strictest need, but
 * only a stopping node closes a gate. On any other, the senders wait instead, because another reader may follow.
 */
export const stateOf = (needs: ReadonlyArray<GateState>, isStopping: boolean, waited: number): GateState => {
  if (needs.length === 0) return "open"
  return isStopping && (needs.includes("closed") || waited >= longestPause) ? "closed" : "paused"
}
