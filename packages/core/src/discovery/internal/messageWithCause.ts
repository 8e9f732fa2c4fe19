import * as Cause from "effect/Cause"
import { isError } from "../../safeguards/internal/foreign.ts"
import { errorMessage } from "../../safeguards/internal/errorText.ts"
import { peek, tame } from "../../safeguards/internal/foreign.ts"

/** The maximum number of causes to follow: they may form a cycle. */
const maxDepth = 16

/**
 * Returns the message of an error, and that of its innermost cause: `fetch` and database clients put the reason there. The wrapper of
 * `Effect.tryPromise` is left out.
 */
export const messageWithCause = (given: unknown): string => {
  const isWrapper = peek(given, "_tag") === "UnknownError" && Cause.isUnknownError(given)
  const error = tame(isWrapper ? (given.cause ?? given) : given)
  let innermost = error
  for (let depth = 0; depth < maxDepth && isError(innermost) && isError(peek(innermost, "cause")); depth++) {
    innermost = peek(innermost, "cause")
  }
  const message = errorMessage(error)
  const reason = errorMessage(innermost)
  return message.includes(reason) ? message : `${message}: ${reason}`
}
