/** Detects the mistakes that would make gc ignore an option, and which slip through when an app isn't type-checked. */
import * as Predicate from "effect/Predicate"
import * as Redacted from "effect/Redacted"
import leven from "leven"
import { unknownOption, type WrongOption } from "./optionSentence.ts"
import { isRecord, kindOf } from "./optionValues.ts"

/** Describes an unknown option, so that you can report it in an error. */
export interface UnknownKey {
  /**
   * The unknown key, including its prefix. Its value is left out, because it could be a secret under a misspelt name.
   */
  readonly key: string
  /** Lists the known options and suggests the closest one, for example `one of host, port; did you mean "port"?` */
  readonly expected: string
}

/** Returns the known option that a misspelt key was probably meant to be, or `undefined` if none is close enough. */
export const nearest = (key: string, known: ReadonlyArray<string>): string | undefined =>
  key.length > 64
    ? undefined
    : known
        .map((name) => ({ name, edits: leven(key.toLowerCase(), name.toLowerCase()) }))
        .filter(({ edits, name }) => edits <= Math.max(2, name.length / 3))
        .toSorted((left, right) => left.edits - right.edits)[0]?.name

/**
 * Returns the first key in `options` that isn't `known`, if there is one. Keys whose value is `undefined` are ignored.
 *
 * @param prefix - A prefix to put in front of the keys in the error, such as `"tls."`.
 */
export const unknown = (options: object, known: ReadonlyArray<string>, prefix = ""): UnknownKey | undefined => {
  const given: Readonly<Record<string, unknown>> = { ...options }
  const key = Object.keys(given).find((each) => !known.includes(each) && given[each] !== undefined)
  if (key === undefined) return undefined
  const meant = nearest(key, known)
  const question = meant === undefined ? "" : `; did you mean "${prefix}${meant}"?`
  return { key: `${prefix}${key}`.slice(0, 200), expected: `one of ${known.join(", ")}${question}` }
}

/** A promise or a `Redacted` has no keys, so it would pass for an empty object, and settings such as `security` would be lost. */
export const wrapped = (given: unknown, key: string): WrongOption | undefined => {
  if (Predicate.isPromise(given)) return { key, value: "a promise", expected: "its result; await it" }
  return Redacted.isRedacted(given) ? { key, value: "a Redacted value", expected: "its content; unwrap it" } : undefined
}

/**
 * Returns the problem if gc would ignore any of these options, because it doesn't know their name or they are still wrapped.
 *
 * @param prefix - A prefix to put in front of the keys in the error, such as `"tls."`.
 */
export const ignored = (given: unknown, known: ReadonlyArray<string>, prefix = ""): WrongOption | undefined => {
  if (typeof given !== "object" || given === null) return undefined
  const wrapper = wrapped(given, prefix.slice(0, -1) || "options")
  if (wrapper !== undefined) return wrapper
  if (!isRecord(given)) return { key: "options", value: kindOf(given), expected: "an object of options" }
  const key = unknown(given, known, prefix)
  return key && { ...key, value: unknownOption }
}
