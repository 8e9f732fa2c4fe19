import * as Result from "effect/Result"
import { OptionInvalid } from "../../../errors/ClusterError.ts"
import type { Fields, Struct, Values, Wrong } from "../../../options/Field.ts"
import { withReason } from "../../../options/internal/optionSentence.ts"

/** Creates the error of a wrong option. */
export const optionInvalid = ({ expected, key, value, why }: Wrong): OptionInvalid =>
  new OptionInvalid({ key, value, expected: withReason(expected, why) })

/** Reads the options of a function. Anything but an object counts as no options, such as the index that `map` passes. */
export const checkOptions = <F extends Fields>(
  options: Struct<F>,
  given: unknown
): Result.Result<Values<F>, OptionInvalid> =>
  Result.mapError(options.read(typeof given === "object" && given !== null ? given : {}), optionInvalid)

/** Throws `OptionInvalid`. Inside an effect, that is a defect, which suits a mistake that no caller can recover from. */
export const expectOptions = <F extends Fields>(options: Struct<F>, given: unknown): Values<F> =>
  Result.getOrThrow(checkOptions(options, given))
