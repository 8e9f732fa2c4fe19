import { OptionInvalid } from "../../../errors/ClusterError.ts"
import type { Wrong } from "../../../options/Field.ts"
import { withReason } from "../../../options/internal/optionSentence.ts"

/** Creates the error of a wrong option. */
export const optionInvalid = ({ expected, key, value, why }: Wrong): OptionInvalid =>
  new OptionInvalid({ key, value, expected: withReason(expected, why) })
