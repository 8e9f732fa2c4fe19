/** Decides when a problem is logged: once it has lasted long enough, and then once a minute. */
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { printable } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"

/** Milliseconds between two log lines about the same problem. */
const interval = 60_000

/** The texts of the current problems, by key. A problem without a text is over. */
export type Problems = Readonly<Record<string, string | undefined>>

/** Returns a function to call with all current problems. It logs those that have lasted for `delay` milliseconds. */
export const makeReporter = (
  delay: number,
  log: (text: string) => Effect.Effect<void> = Effect.logWarning
): ((problems: Problems) => Effect.Effect<void>) => {
  const dueAt = new Map<string, number>()
  return Effect.fnUntraced(function* (problems) {
    const now = yield* monotonicMillis
    for (const key of dueAt.keys()) if (problems[key] === undefined) dueAt.delete(key)
    for (const [key, text] of Object.entries(problems)) {
      if (text === undefined) continue
      const at = dueAt.get(key) ?? now + delay
      dueAt.set(key, at <= now ? now + interval : at)
      if (at <= now) yield* log(printable(text))
    }
  })
}

/** Returns a reporter for a single problem. Pass it `undefined` once that problem is over. */
export const makeWarning = (delay = 0): ((text: string | undefined) => Effect.Effect<void>) => {
  const report = makeReporter(delay)
  return (text) => report({ text })
}
