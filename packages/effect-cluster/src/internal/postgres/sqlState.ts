import * as AppValues from "@gc/core/unstable/AppValues"

/** Whether an error or one of its causes has this error code of PostgreSQL. */
export const hasSqlState = (error: unknown, code: string): boolean => {
  for (let cause = error; AppValues.isError(cause); cause = cause.cause)
    if ("code" in cause && cause.code === code) return true
  return false
}
