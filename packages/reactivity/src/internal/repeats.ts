/**
 * Repeats the invalidations of writes that may still commit. A database can finish a write after its client has given up, and
 * nobody sends another invalidation then.
 */
import * as Effect from "effect/Effect"

/** The waits before the repeats, which come after 1, 5 and 30 seconds. */
const delays = ["1 second", "4 seconds", "25 seconds"] as const

/** Returns a function that has a key invalidated again. The keys of one second share their repeats, so failing writes can't flood the queries. */
export const makeRepeats = (
  invalidate: (keys: ReadonlyArray<string>) => void,
  fork: (work: Effect.Effect<void>) => void
): ((key: string) => void) => {
  let collecting: Set<string> | undefined
  return (key) => {
    if (collecting !== undefined) return void collecting.add(key)
    const keys = (collecting = new Set([key]))
    const repeat = Effect.sync(() => {
      if (collecting === keys) collecting = undefined
      invalidate([...keys])
    })
    fork(Effect.forEach(delays, (delay) => Effect.delay(repeat, delay), { discard: true }))
  }
}
