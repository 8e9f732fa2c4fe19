import { OptionInvalid } from "../../errors/ClusterError.ts"
import { peek } from "../../safeguards/internal/foreign.ts"

/** Returns the error for options that still have `sparse`, because "unknown option" wouldn't say that nothing replaces it. */
export const sparseError = (options: unknown): OptionInvalid | undefined => {
  if (peek(options, "sparse") === undefined) return undefined
  const expected = "nothing; remove it, because topics now only go to the nodes that want them"
  return new OptionInvalid({ key: "sparse", value: "set", expected })
}
