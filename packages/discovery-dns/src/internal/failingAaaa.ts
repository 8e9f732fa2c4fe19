/** Says that the discovery only uses A records, because the queries for AAAA records fail. */
import * as Reason from "@gc/core/Reason"
import * as Effect from "effect/Effect"
import type { OnAaaa } from "./resolver/lookUp.ts"

/** The number of failed queries in a row that cause a warning. One lost packet does not. */
const failuresForWarning = 3

/** Returns a function that warns once, and logs all other failures at the debug level. */
export const logFailingAaaa = (): OnAaaa => {
  let failures = 0
  let hasWarned = false
  return (ignored) => {
    failures = ignored === undefined ? 0 : failures + 1
    if (ignored === undefined) return Effect.void
    const level = hasWarned || failures < failuresForWarning ? "Debug" : "Warn"
    hasWarned ||= level === "Warn"
    return Effect.logWithLevel(level)(`discovery dns: ${Reason.sentence("aaaa_failed", ignored.name)} [aaaa_failed]`)
  }
}
