import * as Effect from "effect/Effect"
import { OptionInvalid } from "../../ClusterError.ts"
import type { LastRun } from "../../Leader.ts"
import { show } from "../options/optionValues.ts"
import { logSafely } from "../../unstable/LogLines.ts"

/** The time after which `lastRun` is called again, in milliseconds. It doubles, so that a slow one succeeds in the end. */
const readTimeout = 30_000

/** Where a schedule finds its last run, apart from the mark. Times are in milliseconds since 1970. */
export interface Memory<E = never, R = never> {
  /** Names the memory in the log. */
  readonly source: string
  readonly lastRun: Effect.Effect<LastRun, E, R>
  /** Runs while the leader is waiting for `lastRun`, and fails if it should stop being the leader. */
  readonly giveUp?: Effect.Effect<never, E>
  /** Whether the leader always shows its mark, because other nodes may get nothing from `lastRun`, or an older time. */
  readonly keepsMark: boolean
  readonly onSuccess?: (due: number) => void
  /** Stands in for `lastRun` in metrics and reports, if nothing is stored. */
  readonly lastSuccess?: () => number | undefined
}

/** The memory of an app that stores each run itself. */
export const appMemory = <E, R>(lastRun: Effect.Effect<LastRun, E, R>): Memory<E, R> => ({
  source: "lastRun",
  lastRun,
  keepsMark: false
})

export const refuseLastRun = (
  value: unknown,
  expected = "an effect that returns the time of the last run"
): Effect.Effect<never, OptionInvalid> =>
  Effect.fail(new OptionInvalid({ key: "lastRun", value: show(value), expected }))

/** The time of the last run in milliseconds. A wrong value must not count as "never". */
const millisOf = (last: LastRun): Effect.Effect<number | undefined, OptionInvalid> => {
  if (last === undefined || last === null) return Effect.succeed(undefined)
  const millis = typeof last === "number" ? last : (last as Partial<Date>).getTime?.()
  return Number.isNaN(new Date(millis ?? NaN).getTime())
    ? refuseLastRun(last, "it to return a Date, milliseconds since 1970, or undefined if there has been no run yet")
    : Effect.succeed(millis)
}

/** Reads the stored time, and tries again if that hangs. */
export const readLastRun = <E, R>(
  name: string,
  memory: Memory<E, R>,
  timeout: number = readTimeout
): Effect.Effect<number | undefined, E | OptionInvalid, R> => {
  const text = `${memory.source} of the schedule ${name} has not returned a time within ${timeout / 1_000} s, so no run can start; calling it again`
  const orElse = () => Effect.andThen(logSafely("Warn", text), readLastRun(name, memory, 2 * timeout))
  return Effect.timeoutOrElse(Effect.flatMap(memory.lastRun, millisOf), { duration: timeout, orElse })
}
