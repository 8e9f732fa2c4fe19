/** The timers that limit the waits of a shutdown. They follow the node's clock, unless a simulated transport brings its own. */
import type * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"

export interface ShutdownTimers {
  /** Can be interrupted even in a finalizer. */
  readonly sleep: (millis: number) => Effect.Effect<void>
  /** Returns a function that tells how many milliseconds have passed since this call. */
  readonly stopwatch: () => () => number
}

export const timersOfClock = (clock: Clock.Clock): ShutdownTimers => ({
  sleep: (millis) => Effect.interruptible(clock.sleep(Duration.millis(millis))),
  stopwatch: () => {
    const began = clock.monotonicTimeNanosUnsafe()
    return () => Number(clock.monotonicTimeNanosUnsafe() - began) / 1e6
  }
})

/** A transport with timers of its own. They survive if a test copies the transport to replace some of its functions. */
export interface WithShutdownTimers {
  readonly name: string
  readonly unstableShutdownTimers?: (clock: Clock.Clock) => ShutdownTimers
}

export const shutdownTimersOf = ({ unstableShutdownTimers }: WithShutdownTimers, clock: Clock.Clock): ShutdownTimers =>
  (unstableShutdownTimers ?? timersOfClock)(clock)
