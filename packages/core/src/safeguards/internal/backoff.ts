import * as Effect from "effect/Effect"
import * as Random from "effect/Random"
import * as Schedule from "effect/Schedule"
import { type Delays, doublingDelay } from "./doublingDelay.ts"

const delays: Delays = { first: 250, longest: 30_000, jitter: 0.2 }

/** The schedule of gc's own retries, such as those of a discovery or a listener. */
export const backoff = Schedule.modifyDelay(Schedule.forever, ({ attempt }) =>
  Effect.map(Random.next, (random) => doublingDelay(delays, attempt, random))
)
