/** Decides when a problem is logged: once it has lasted long enough, and then once a minute. */
import { isLogDue } from "@gc/core/protocol"
import { monotonicMillis } from "@gc/core/unstable/Machine"
import { printable } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"

/** Logs a text, unless one with the same key has been logged in the last minute. */
export type Warn = (key: string, text: string) => Effect.Effect<void>

export const makeWarn = (log: (text: string) => Effect.Effect<void> = Effect.logWarning): Warn => {
  const loggedAt = new Map<string, number>()
  return (key, text) =>
    Effect.flatMap(monotonicMillis, (now) => (isLogDue(loggedAt, key, now) ? log(printable(text)) : Effect.void))
}

/** The texts of the current problems, by key. A problem without a text is over. */
export type Problems = Readonly<Record<string, string | undefined>>

/** Returns a function to call with all current problems. It logs those that have lasted for `delay` milliseconds. */
export const makeReporter = (
  delay: number,
  log?: (text: string) => Effect.Effect<void>
): ((problems: Problems) => Effect.Effect<void>) => {
  const beganAt = new Map<string, number>()
  const warn = makeWarn(log)
  return Effect.fnUntraced(function* (problems) {
    const now = yield* monotonicMillis
    for (const key of beganAt.keys()) if (problems[key] === undefined) beganAt.delete(key)
    for (const [key, text] of Object.entries(problems)) {
      if (text === undefined) continue
      const since = beganAt.getOrInsert(key, now)
      if (since + delay <= now) yield* warn(key, text)
    }
  })
}

/** Returns a reporter for a single problem. Pass it `undefined` once that problem is over. */
export const makeWarning = (delay = 0): ((text: string | undefined) => Effect.Effect<void>) => {
  const report = makeReporter(delay)
  return (text) => report({ text })
}
