/**
 * Gives awkward and disagreeing values to the options that hold a secret or restrict access. No stranger may get in without a warning,
 * and no secret may reach a log or an error.
 */
import { assert, describe, it } from "vitest"
import { accessSetUps } from "../src/secrets/access.ts"
import { disagreements } from "../src/secrets/disagreements.ts"
import { discoverySetUps } from "../src/secrets/discoveries.ts"
import { pageSetUps } from "../src/secrets/pages.ts"
import { awkwardForms, tryOut } from "../src/secrets/setUp.ts"

/** These values contain no setting that could be lost, and released apps may use them to ask for the defaults. */
const likeLeftOut = [
  /^(second|observer\.cookieFile|gossip\.multicastTtl) is null$/,
  // This is only accepted because a variable sets the port, and so creates the entry.
  /^configuration\.transport(\.tcp|\.ws)? is (null|an empty string)$/
]

describe.each(Object.entries({ ...accessSetUps, ...discoverySetUps, ...pageSetUps }))("%s", (_, setUp) => {
  it("works without a warning if its options are correct", async () => {
    const { output, ...result } = await tryOut(setUp, {})
    assert.deepEqual(result, { outcome: "works", leaks: [] }, output)
  })

  const combinations = setUp.paths.flatMap((path) => Object.keys(awkwardForms).map((form) => [path, form] as const))

  it.each(combinations)("is not silently open, and leaks no secret, if %s is %s", async (path, form) => {
    const { leaks, outcome } = await tryOut(setUp, { [path]: awkwardForms[form] })
    if (!likeLeftOut.some((pattern) => pattern.test(`${path} is ${form}`))) assert.notEqual(outcome, "is silently open")
    assert.deepEqual(leaks, [])
  })
})

describe.each(Object.entries(disagreements))("settings that disagree in %s", (_, rows) => {
  it.each(rows)("%s: %s, and leaks no secret", async (_name, outcome, setUp, changes) => {
    const { output, ...result } = await tryOut(setUp, changes)
    assert.deepEqual(result, { outcome, leaks: [] }, output)
  })
})
