import * as Schedule from "effect/Schedule"

/** The delays of retries: from 250 ms to 30 s, doubling, with jitter. */
export const backoff = Schedule.jittered(
  Schedule.min([Schedule.exponential("250 millis", 2), Schedule.spaced("30 seconds")])
)
