/* oxlint-disable vitest/no-conditional-tests, vitest/valid-title -- the capabilities select the tests */
import { describe, it } from "@effect/vitest"
import * as Effect from "effect/Effect"
import type * as Scope from "effect/Scope"
import { NotApplicable, type Section } from "./check.ts"
import { repeatIfPaused } from "./pauses.ts"

/**
 * Vitest's timeout for each check, in milliseconds. It only matters for a check that can't be
 * interrupted, because the others have shorter timeouts of their own.
 */
const testTimeout = 60_000

/** Declares a test for each check of a section. If the section does not apply, this declares one skipped test with the reason. */
export const declareSection = <Subject, Profile>(
  section: Section<Subject, Profile>,
  profile: Profile,
  withSubject: (
    run: (subject: Subject) => Effect.Effect<void, unknown, Scope.Scope>
  ) => Effect.Effect<void, unknown, Scope.Scope>,
  extraMillis = 0
): void => {
  const reason = section.skip?.(profile)
  if (reason !== undefined) {
    // Some reporters print only the name of a skipped test, and others only its note.
    const note = `${section.name}: ${reason}`
    return it(note, ({ skip }) => skip(note))
  }
  describe(section.name, () => {
    for (const check of section.checks) {
      it(
        check.name,
        async ({ signal, skip }) => {
          const checked = Effect.scoped(withSubject(check.run)).pipe(
            Effect.as(undefined),
            Effect.catch((error) =>
              error instanceof NotApplicable ? Effect.succeed(error.reason) : Effect.fail(error)
            ),
            repeatIfPaused,
            // Log the whole cause, because the promise only rejects with the first of several
            // errors.
            Effect.tapCause((cause) => Effect.logError(cause))
          )
          const why = await Effect.runPromise(checked, { signal })
          // `skip` works by throwing, so it has to be called outside the effect, where it would be
          // logged as a defect.
          skip(why !== undefined, why)
        },
        testTimeout + extraMillis
      )
    }
  })
}
