/**
 * Rejects unknown names, and a promise or a `Redacted` in place of an object. This is for a definition, such as that of a service
 * or a plugin, and for options that gc only passes on to Effect. Describe gc's own options with `Field.struct` instead.
 */
import { ignored, wrapped } from "../../options/internal/optionKeys.ts"
import { OptionInvalid } from "../ClusterError.ts"

/** Throws `OptionInvalid`. Inside an effect, that is a defect, which suits a mistake that no caller can recover from. */
export const expectKnown = (given: unknown, known: ReadonlyArray<string>): void => {
  const wrong = ignored(given, known)
  if (wrong !== undefined) throw new OptionInvalid(wrong)
}

/** Throws `OptionInvalid` for a promise or a `Redacted`. Call it before you copy options, which would hide that mistake. */
export const expectUnwrapped = (given: unknown, key: string): void => {
  const wrong = wrapped(given, key)
  if (wrong !== undefined) throw new OptionInvalid(wrong)
}
