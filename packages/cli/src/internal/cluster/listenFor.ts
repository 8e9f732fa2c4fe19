import * as Duration from "effect/Duration"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Flag from "effect/cli/Flag"
import { type CliFailure, failure } from "../failure.ts"

/** The time to listen for beacons. */
export const listenFor = Flag.String("for").pipe(
  Flag.withDescription(
    'How long to listen if a discovery waits for beacons, such as "10 seconds" or 10s. Default: 6 seconds'
  ),
  Flag.optional
)

/** The largest value that `--for` accepts. */
const longest = Duration.hours(1)
const units: Readonly<Record<string, string>> = { ms: "millis", s: "seconds", m: "minutes" }

/** Parses `"10 seconds"`, as in a configuration, and `10s`, as is usual in a shell. */
const durationOf = (text: string): Option.Option<Duration.Duration> => {
  const [, count, unit = ""] = /^(\d+(?:\.\d+)?)(ms|s|m)$/.exec(text.trim()) ?? []
  const written = count === undefined ? text.trim() : `${count} ${units[unit]}`
  return Option.filter(
    Duration.fromInput(written as Duration.Input),
    (length) => Duration.isPositive(length) && Duration.isLessThanOrEqualTo(length, longest)
  )
}

/** The duration of the flag; `undefined` if it is not given. */
export const lengthOf = (flag: Option.Option<string>): Effect.Effect<Duration.Duration | undefined, CliFailure> =>
  Option.match(flag, {
    onNone: () => Effect.succeed(undefined),
    onSome: (text) =>
      Option.match(durationOf(text), {
        onNone: () =>
          Effect.fail(
            failure(
              "usage",
              'invalid value for --for: expected a duration of up to an hour, such as "10 seconds" or 10s'
            )
          ),
        onSome: (length) => Effect.succeed(length)
      })
  })
