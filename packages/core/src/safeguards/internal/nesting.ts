/**
 * Explains values that are nested too deeply.
 *
 * `JSON.parse` reads any depth, but schemas, and `JSON.stringify` for all but plain values, recurse until the stack is full. gc doesn't count the levels of a
 * message in advance, because that would cost a second walk, and reject messages that this runtime can send.
 */
import { copyOfError, isError } from "./foreign.ts"

/** Returns an explanation if an error says that the stack was full, and otherwise `undefined`. */
export const tooDeep = (error: unknown): string | undefined =>
  isError(error) && copyOfError(error, 1).message.startsWith("Maximum call stack size exceeded")
    ? "the value is nested too deeply (JSON is limited to 2,000 levels, and a recursive schema to fewer)"
    : undefined
