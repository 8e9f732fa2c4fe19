/** Warns about a listener for an event that gc never emits, which would otherwise wait for ever in silence. */
import * as OptionChecks from "@gc/core/unstable/OptionChecks"
import { quoted } from "@gc/core/unstable/Safeguards"
import * as Effect from "effect/Effect"
import { CurrentLoggers } from "effect/References"

/** An app may generate its names, so only this many are reported for each kind of emitter. */
const maxReported = 16

/** For each set of loggers, the names that it has been told about, by the start of their warning. */
const reported = new WeakMap<object, Map<string, Set<string>>>()

/** Logs `problem` once for this name, followed by the known names and the closest of them. */
export const warnOfEvent = (problem: string, name: string, known: ReadonlyArray<string>): Effect.Effect<void> =>
  Effect.flatMap(CurrentLoggers, (loggers) => {
    const problems = reported.get(loggers) ?? new Map<string, Set<string>>()
    const names = problems.get(problem) ?? new Set<string>()
    const shown = quoted(name)
    if (names.has(shown) || names.size >= maxReported) return Effect.void
    reported.set(loggers, problems.set(problem, names.add(shown)))
    // Two edits turn a short word into an unrelated one, such as "join" into "down".
    const meant = OptionChecks.nearest(
      name,
      known.filter((each) => name.length > 4 || each[0] === name[0] || each.includes(name))
    )
    const question = meant === undefined ? "" : `; did you mean "${meant}"?`
    return Effect.logWarning(`${problem} ${shown}: expected one of ${known.join(", ")}${question}`)
  })
