/**
 * Rejects the options that a function doesn't know, and a promise or a `Redacted` in place of its options. A function that
 * reads its options with `Field.struct` needs neither of these.
 */
import * as Effect from "effect/Effect"
import { ignored, wrapped } from "../../options/internal/optionKeys.ts"
import { OptionInvalid } from "../ClusterError.ts"

/** Throws `OptionInvalid`. Inside an effect, that is a defect, which suits a mistake that no caller can recover from. */
export const expectKnown = (given: unknown, known: ReadonlyArray<string>): void => {
  const wrong = ignored(given, known)
  if (wrong !== undefined) throw new OptionInvalid(wrong)
}

/** Fails with `OptionInvalid`, for an effect that reports its other invalid options in that way. */
export const checkKnown = (given: unknown, known: ReadonlyArray<string>): Effect.Effect<void, OptionInvalid> =>
  Effect.suspend(() => {
    const wrong = ignored(given, known)
    return wrong === undefined ? Effect.void : Effect.fail(new OptionInvalid(wrong))
  })

/** Throws `OptionInvalid` for a promise or a `Redacted`. Call it before you copy options, which would hide that mistake. */
export const expectUnwrapped = (given: unknown, key: string): void => {
  const wrong = wrapped(given, key)
  if (wrong !== undefined) throw new OptionInvalid(wrong)
}
