import * as AppValues from "@gc/core/unstable/AppValues"
import { oneLine } from "@gc/core/unstable/Safeguards"

/** The message of an error's innermost cause, escaped for the log. Database clients wrap the message of the database in errors of their own. */
export const innermost = (error: unknown): string => {
  let text = String(error)
  for (let cause = error; AppValues.isError(cause); cause = cause.cause) text = cause.message || text
  return oneLine(text)
}
