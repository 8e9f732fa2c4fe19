/**
 * A promise or a `Redacted` has no keys, so it passes for an empty object of options, and settings such as `host` and
 * `security` are lost. Apps that make this mistake start with earlier releases, so it is only a warning.
 */
import * as Effect from "effect/Effect"
import * as Predicate from "effect/Predicate"
import * as Redacted from "effect/Redacted"

/** Returns a warning if the options of `owner` are still inside a promise or a `Redacted`. */
export const wrappedWarning = (owner: string, given: unknown): ReadonlyArray<string> => {
  const ignored = `ignoring what was passed for ${owner}, because it is`
  if (Predicate.isPromise(given)) return [`${ignored} a promise; await it`]
  return Redacted.isRedacted(given) ? [`${ignored} a Redacted value; pass a plain object of options`] : []
}

export const warnIfWrapped = (owner: string, given: unknown): Effect.Effect<void> =>
  Effect.forEach(wrappedWarning(owner, given), (warning) => Effect.logWarning(warning), { discard: true })
