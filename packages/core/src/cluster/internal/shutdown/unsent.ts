/**
 * Lets a leaving node send the messages that it has accepted. Its LEAVE frame would otherwise overtake those that flow
 * control is holding back.
 *
 * Once the handlers, jobs and busy readers have stopped, the node waits until its queues are empty, for whatever those have left of
 * `drainTimeout`, and then reports the rest. A queue that it has to wait for accepts nothing more, so that a busy sender waits,
 * and then gets an error, instead of losing its last messages. All other channels keep working.
 *
 * The wait for a member also ends if that member goes down. The frames of an
 * extension are left out if it has declared that it deals with a loss itself.
 */
import * as Effect from "effect/Effect"
import type { Link } from "../link/link.ts"
import type { Engine } from "../node/engine.ts"

/** The queue of one channel for one member. `accepted` counts the messages whose senders have carried on. */
interface Unsent {
  readonly peer: string
  readonly link: Link
  readonly channel: string
  readonly accepted: number
  readonly isAlive: boolean
}

/** Writes what has credit, and returns the accepted messages that remain, for each member and channel. */
const unsentOf = ({ links, shutdown, state }: Engine): ReadonlyArray<Unsent> => {
  links.flush()
  return links.reachableNames.flatMap((peer) => {
    const isAlive = state.members.get(peer)?.state === "alive"
    const link = links.linkTo(peer) as Link
    return link.queues
      .filter(({ channel }) => shutdown.isAwaited(channel))
      .map((queue) => ({ ...queue, peer, link, isAlive }))
  })
}

/** Returns those queues that have since been lost with their link. A member that has simply left didn't want their messages. */
const lostOf = ({ links }: Engine, before: ReadonlyArray<Unsent>): ReadonlyArray<Unsent> =>
  before
    .filter(
      ({ isAlive, link, peer }) => links.linkTo(peer)?.instance !== link.instance && !(isAlive && link.isReadToEnd)
    )
    .map((queue) => ({ ...queue, isAlive: false }))

/** A leaving node's wait for its queues. It gets the time that is left when it first checks them. */
export class UnsentMessages {
  readonly #engine: Engine
  #unsent: ReadonlyArray<Unsent> = []
  #isInTime: (() => boolean) | undefined

  constructor(engine: Engine) {
    this.#engine = engine
  }

  /** Closes the queues that aren't empty, and returns whether the node still waits for any. */
  isSending(): boolean {
    const engine = this.#engine
    const { closedQueues } = engine.links
    if (this.#isInTime === undefined) {
      const elapsed = engine.shutdownTimers.stopwatch()
      const millis = engine.shutdown.timeLeft()
      this.#isInTime = () => elapsed() < millis
    }
    reportUnsent(engine, lostOf(engine, this.#unsent))
    this.#unsent = unsentOf(engine)
    for (const { channel, peer } of this.#unsent) {
      closedQueues.getOrInsert(peer, new Set()).add(channel)
    }
    return this.#unsent.length > 0 && this.#isInTime()
  }

  readonly sent: Effect.Effect<void> = Effect.suspend(() =>
    this.#engine.shutdown.readers.poller.until(() => !this.isSending())
  )
}

/** Returns the members for which this node still has accepted messages. */
export const awaitingMessages = (engine: Engine): ReadonlyArray<string> =>
  unsentOf(engine).flatMap(({ accepted, peer }) => (accepted > 0 ? [peer] : []))

/** Counts and logs the accepted messages that the node leaves behind. A send that is still waiting fails instead. */
export const reportUnsent = (engine: Engine, unsent: ReadonlyArray<Unsent> = unsentOf(engine)): void => {
  for (const { accepted, channel, isAlive, peer } of unsent) {
    if (accepted === 0) continue
    engine.countDiscarded(channel, "unsent", accepted)
    const why = isAlive
      ? "their reader was still behind when this node left; make the reader faster, or raise drainTimeout"
      : "their receiver was not responding when this node left"
    engine.log.write("Warn", `dropped unsent messages (${accepted} for ${peer}), because ${why}`, { peer, channel })
  }
}
