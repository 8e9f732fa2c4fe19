/**
 * Lets a leaving node send the messages that it has accepted. Its LEAVE frame would otherwise overtake those that flow
 * control is holding back.
 *
 * Once the handlers and jobs have stopped, the app's channels accept nothing more, so the queues can only shrink. The node
 * waits until they are empty, for whatever the calls have left of `drainTimeout`, and then reports the rest. It doesn't wait
 * for a member that is suspected, nor for its own readers. Apart from the answers to calls, gc's own messages are left out,
 * because their features report a loss themselves.
 */
import * as Effect from "effect/Effect"
import { channels, presencePrefix, topicsPrefix } from "../../../protocol/wire/ownChannels.ts"
import { sleepByEitherClock } from "../../../safeguards/internal/eitherClock.ts"
import type { Engine } from "./engine.ts"

/** The time between two checks of the queues, in milliseconds. */
const checkInterval = 5

const isDrained = (channel: string): boolean =>
  channel !== channels.requests && !channel.startsWith(presencePrefix) && !channel.startsWith(topicsPrefix)

/** Writes what has credit, and returns the accepted messages that remain, for each member and channel. */
const unsentOf = ({ links, state }: Engine) => {
  links.flush()
  return links.reachableNames.flatMap((peer) => {
    const isAlive = state.members.get(peer)?.state === "alive"
    const queues = links.linkTo(peer)?.queues ?? []
    return queues.filter(({ channel }) => isDrained(channel)).map((queue) => ({ ...queue, peer, isAlive }))
  })
}

/**
 * Starts the time that a leaving node has for its messages, and returns the effect that waits for them. That effect doesn't
 * wait at all if nothing is queued.
 */
export const beginDrain = (engine: Engine, millis: number): Effect.Effect<void> => {
  const [began, reallyBegan] = [engine.now(), performance.now()]
  const sent: Effect.Effect<void> = Effect.suspend(() => {
    const isWaiting = unsentOf(engine).some(({ isAlive }) => isAlive)
    const hasTime = Math.max(engine.now() - began, performance.now() - reallyBegan) < millis
    return isWaiting && hasTime
      ? Effect.andThen(sleepByEitherClock(engine.parts.clock, checkInterval), sent)
      : Effect.void
  })
  return sent
}

/** Counts and logs the accepted messages that the node leaves behind. A send that is still waiting fails instead. */
export const reportUnsent = (engine: Engine): void => {
  for (const { accepted, channel, isAlive, peer } of unsentOf(engine)) {
    if (accepted === 0) continue
    engine.countDiscarded(channel, "unsent", accepted)
    const why = isAlive
      ? "their reader was still behind when this node left; make the reader faster, or raise drainTimeout"
      : "their receiver was not responding when this node left"
    engine.log.write("Warn", `dropped unsent messages (${accepted} for ${peer}), because ${why}`, { peer, channel })
  }
}
