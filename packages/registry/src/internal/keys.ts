/** The limit of a presence's keys, in characters. */
const maxLength = 256

/** Says what is wrong with a key, or returns `undefined` if it is valid. */
export const keyProblem = (key: unknown): string | undefined => {
  if (typeof key !== "string") return `the key is of type ${typeof key}: expected a string; convert an ID with String()`
  if (key.length > 0 && key.length <= maxLength) return undefined
  return `the key has ${key.length} characters: expected 1 to ${maxLength}`
}

/** Checks the result of an app's `start`. */
export const isStarted = (given: unknown): boolean =>
  typeof Object(given).handle === "function" && typeof Object(given).stop === "function"
