/**
 * Warns about options and events that don't exist. It is for the functions that were released without rejecting them, where
 * an error would break working apps. A new function rejects unknown options, by reading them with `Field.struct`.
 */
import * as Effect from "effect/Effect"
import { CurrentLoggers } from "effect/References"
import { quoted } from "../../safeguards/internal/printable.ts"
import { nearest } from "./optionKeys.ts"

/** An app may generate its names, so only this many are reported for each function or kind of emitter. */
const maxReported = 16

/** For each set of loggers, the names that it has been told about, by the start of their warning. */
const reported = new WeakMap<object, Map<string, Set<string>>>()

/** Logs `problem` once for this name, followed by the known names and the closest of them. */
export const warnOfName = (problem: string, name: string, known: ReadonlyArray<string>): Effect.Effect<void> =>
  Effect.flatMap(CurrentLoggers, (loggers) => {
    const problems = reported.get(loggers) ?? new Map<string, Set<string>>()
    const names = problems.get(problem) ?? new Set<string>()
    const shown = quoted(name)
    if (names.has(shown) || names.size >= maxReported) return Effect.void
    reported.set(loggers, problems.set(problem, names.add(shown)))
    // Two edits turn a short word into an unrelated one, such as "join" into "down".
    const meant = nearest(
      name,
      known.filter((each) => name.length > 4 || each[0] === name[0] || each.includes(name))
    )
    const question = meant === undefined ? "" : `; did you mean "${meant}"?`
    return Effect.logWarning(`${problem} ${shown}: expected one of ${known.join(", ")}${question}`)
  })

/** Only looks at object literals, of any realm, because an instance of a class has its own reasons for its fields. */
const unknownKeys = (given: unknown, known: ReadonlyArray<string>): ReadonlyArray<string> => {
  if (typeof given !== "object" || given === null) return []
  try {
    if (Object.getPrototypeOf(Object.getPrototypeOf(given) ?? given) !== null) return []
    const keys = Object.keys(given).filter((key) => !known.includes(key))
    // Reading the descriptor doesn't run the app's getters.
    return keys.slice(0, maxReported).filter((key) => Object.getOwnPropertyDescriptor(given, key)?.value !== undefined)
  } catch {
    // A proxy can refuse to list its keys, and still have valid options.
    return []
  }
}

/** Warns once about each key of `given` that the function called `owner` doesn't know. Without such a key, it is `Effect.void`. */
export const warnOfOptions = (owner: string, given: unknown, known: ReadonlyArray<string>): Effect.Effect<void> => {
  const keys = unknownKeys(given, known)
  if (keys.length === 0) return Effect.void
  return Effect.forEach(keys, (key) => warnOfName(`${owner} ignores the unknown option`, key, known), { discard: true })
}
