/** Fields for the options of functions, which only code can pass. */
import * as Duration from "effect/Duration"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import { isCheckable } from "../../safeguards/internal/foreign.ts"
import * as Field from "../Field.ts"
import { aDuration, durationOf, show } from "./optionValues.ts"

/** Describes an option that may be left out. A falsy value isn't checked, so that JavaScript can pass `isOn && value`. */
export const optional = <A>(
  description: string,
  expected: string,
  isRight: (given: unknown) => boolean
): Field.Field<A | undefined, A | undefined> =>
  Field.nullAsAbsent(
    Field.value<A>()({
      description,
      expected,
      otherwise: "none",
      type: expected,
      read: (given) => (!given || isRight(given) ? Result.succeed(given as A) : Result.fail(""))
    })
  )

/** Describes a duration that may also be negative, such as the time until a deadline that has passed. */
export const anyDuration = (
  description: string,
  fallback: Duration.Input
): Field.Field<Duration.Input | undefined, Duration.Duration> =>
  Field.nullAsAbsent(
    Field.value<Duration.Input>()({
      description,
      default: fallback,
      expected: aDuration,
      type: "Duration.Input",
      read: (given) => {
        const signed = isCheckable(given) ? Duration.fromInput(given as Duration.Input) : Option.none()
        const duration = durationOf(given) ?? Option.getOrUndefined(signed)
        return duration ? Result.succeed(duration) : Result.fail({ value: show(given), expected: aDuration })
      }
    })
  )
