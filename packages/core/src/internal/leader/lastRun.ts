import * as Effect from "effect/Effect"
import { OptionInvalid } from "../../ClusterError.ts"
import type { LastRun } from "../../Leader.ts"
import { show } from "../options/optionValues.ts"

/** The time after which `lastRun` is called again, in milliseconds. It doubles, so that a slow one succeeds in the end. */
const readTimeout = 30_000

export const refuseLastRun = (value: unknown, expected: string): Effect.Effect<never, OptionInvalid> =>
  Effect.fail(new OptionInvalid({ key: "lastRun", value: show(value), expected }))

/** The time of the last run in milliseconds. A wrong value must not count as "never". */
const millisOf = (last: LastRun): Effect.Effect<number | undefined, OptionInvalid> => {
  if (last === undefined || last === null) return Effect.succeed(undefined)
  const millis = typeof last === "number" ? last : (last as Partial<Date>).getTime?.()
  return Number.isNaN(new Date(millis ?? NaN).getTime())
    ? refuseLastRun(last, "it to return a Date, milliseconds since 1970, or undefined if there has been no run yet")
    : Effect.succeed(millis)
}

/** Reads the time that the app has stored, and tries again if that hangs. */
export const readLastRun = <E, R>(
  name: string,
  lastRun: Effect.Effect<LastRun, E, R>,
  timeout: number = readTimeout
): Effect.Effect<number | undefined, E | OptionInvalid, R> => {
  const text = `lastRun of the schedule ${name} has not returned a time within ${timeout / 1_000} s, so no run can start; calling it again`
  const orElse = () => Effect.andThen(Effect.logWarning(text), readLastRun(name, lastRun, 2 * timeout))
  return Effect.timeoutOrElse(Effect.flatMap(lastRun, millisOf), { duration: timeout, orElse })
}
