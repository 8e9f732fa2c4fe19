import * as Effect from "effect/Effect"
import { isolated } from "../../../safeguards/internal/background.ts"
import { logCause } from "../../../safeguards/internal/logLines.ts"
import type { Store } from "../../Leader.ts"
import { readReport, type Report, writeReport } from "./protocol/deaths.ts"

/** How long a run, or a shutdown, waits for the store, in milliseconds. */
const maxWait = 3_000

/** The report of a schedule's leader in a store. Neither effect fails, because a run matters more than its guard. */
export interface StoredDeaths {
  readonly get: Effect.Effect<Report | undefined>
  readonly set: (report: Report) => Effect.Effect<void>
}

/**
 * Keeps the count of deaths through a restart of all candidates, such as that of a cluster of one. The key and its value are a
 * stored format, so they must never change.
 */
export const storedDeaths = (cluster: string, name: string, store: Store): StoredDeaths => {
  const key = `gc/deaths/${cluster}/${name}`
  const tryTo = <A>(verb: string, use: () => Effect.Effect<A, unknown>): Effect.Effect<A | undefined> => {
    const text = `cannot ${verb} "${key}", so the schedule ${name} may get the wrong quarantine if all its candidates go down`
    // A finalizer writes too, and has to time out although it is uninterruptible.
    const limited = Effect.timeout(Effect.interruptible(isolated(Effect.suspend(use))), maxWait)
    return Effect.catchCause(limited, (cause) => Effect.as(logCause(text, cause), undefined))
  }
  return {
    get: Effect.map(
      tryTo("read", () => store.get(key)),
      (text) => (typeof text === "string" ? readReport(text) : undefined)
    ),
    set: (report) => tryTo("write", () => store.set(key, writeReport(report)))
  }
}
