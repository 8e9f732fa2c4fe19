/** Checks that Effect has the faults that gc corrects, without letting a fix in Effect block an update. */
import effect from "effect/package.json" with { type: "json" }
import { assert, type TestContext } from "vitest"

/** The newest version of Effect for which the tests say which faults it has. */
const newestKnown = "4.2.3"

const compareInstalledWith = (version: string): number => effect.version.localeCompare(version, "en", { numeric: true })

interface Observation {
  readonly hasShown: boolean
  /** What happened, for the message of a failure. */
  readonly detail: string
  /** The first version of Effect without the fault. */
  readonly fixedIn?: string | undefined
}

/**
 * Asserts that a fault has shown on Effect's own layers, or that it hasn't from `fixedIn` on. If a version after `newestKnown`
 * behaves differently, the test is skipped instead, with a reason that vitest prints at the end of every run.
 */
export const assertFault = ({ skip, task }: TestContext, { detail, fixedIn, hasShown }: Observation): void => {
  const isExpected = fixedIn === undefined || compareInstalledWith(fixedIn) < 0
  const finding = `Effect ${effect.version} ${hasShown ? "shows" : "no longer shows"} the fault of "${task.suite?.name}"`
  if (hasShown !== isExpected && compareInstalledWith(newestKnown) > 0)
    skip(`${finding}: see packages/effect-cluster/src/internal/corrections/README.md`)
  assert.strictEqual(hasShown, isExpected, `${finding} (${detail})`)
}
