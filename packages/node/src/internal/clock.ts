import { KeepAlive } from "@gc/core/unstable/Machine"
import * as Clock from "effect/Clock"
import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Layer from "effect/Layer"

/** The longest delay of Node's timers, in milliseconds. */
export const maxDelay = 2 ** 31 - 1

const sleep = (millis: number): Effect.Effect<void> => {
  if (millis <= 0) return Effect.yieldNow
  if (millis === Infinity) return Effect.never
  return Effect.callback((resume) => {
    const rest = millis > maxDelay ? sleep(millis - maxDelay) : Effect.void
    const timer = KeepAlive.track(
      setTimeout(
        () => {
          KeepAlive.untrack(timer)
          resume(rest)
        },
        Math.min(millis, maxDelay)
      )
    )
    return Effect.sync(() => {
      KeepAlive.untrack(timer)
      clearTimeout(timer)
    })
  })
}

/** Effect's clock, with timers that do not keep a program alive after `KeepAlive.release`. */
export const clockLayer: Layer.Layer<never> = Layer.effect(
  Clock.Clock,
  Effect.map(Clock.Clock, (clock) =>
    Object.assign(Object.create(clock) as Clock.Clock, {
      sleep: (duration: Duration.Duration) => sleep(Duration.toMillis(duration))
    })
  )
)
