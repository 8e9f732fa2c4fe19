/**
 * Timeouts for the last frames of a node or a link. After the app has blocked the event loop, an ordinary timer would fire before
 * the sockets have had another turn, and the frames would be lost. These timeouts pass in steps, of which a block only uses up one.
 */
import * as Effect from "effect/Effect"

export const steps = 5

type Sleep = (millis: number) => Effect.Effect<void>

export const sleepWhileRunning = (millis: number, sleep: Sleep = Effect.sleep): Effect.Effect<void> =>
  Effect.replicateEffect(sleep(millis / steps), steps, { discard: true })

/** Runs an effect, and interrupts it if it takes longer than `sleepWhileRunning`. */
export const timeoutWhileRunning = (
  effect: Effect.Effect<unknown>,
  millis: number,
  sleep?: Sleep
): Effect.Effect<void> =>
  Effect.asVoid(Effect.raceFirst(Effect.interruptible(effect), Effect.interruptible(sleepWhileRunning(millis, sleep))))
