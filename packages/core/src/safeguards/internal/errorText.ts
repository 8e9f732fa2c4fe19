/** Turns whatever was thrown into text for a message, without throwing itself. */
import { format } from "effect/Formatter"
import { ifSmall, isError, peek, textOf } from "./foreign.ts"

const codeOf = (error: Error): string | undefined => {
  const code = peek(error, "code")
  return typeof code === "string" ? code : undefined
}

/**
 * Returns the message of an error. If the message is empty, it falls back to the error's code and then to its name. A
 * value that isn't an error is formatted as a string.
 */
export const errorMessage = (error: unknown): string => {
  if (!isError(error)) return typeof error === "string" ? error : (ifSmall(error, format) ?? textOf(error))
  const texts = ["message", "code", "name"].map((key) => peek(error, key))
  return texts.find((text): text is string => typeof text === "string" && text !== "") ?? ""
}

/**
 * Returns the code of a system error, such as `ECONNREFUSED`. If the error has no code, it returns the message instead.
 */
export const errorCode = (error: unknown): string => (isError(error) && codeOf(error)) || errorMessage(error)
