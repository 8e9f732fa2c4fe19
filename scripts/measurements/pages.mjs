/** Fills the regions `<!-- bench: NAME -->` and `<!-- processes: NAME -->` of a page from the output of a run. */
import { fill } from "../reference/regions.mjs"
import { benchRegions } from "./bench.mjs"
import { processRegions } from "./processes.mjs"

/** The pages that have such regions. */
export const pages = [
  "README.md",
  "docs/internals/performance.md",

  "tests/bench/README.md",
  "tests/processes/README.md"
]

/** The present content of a region. */
export const regionOf = (page, kind, name) =>
  page.split(`<!-- ${kind}: ${name} -->`)[1].split(`<!-- /${kind} -->`)[0].trim()

/**
 * Returns the new page, and the names of the regions that were written. A region stays as it is if the run didn't measure
 * it. If the run measured only a part of it, it also stays, and `kept` says what was missing.
 */
export const withRun = async (page, output) => {
  const [kind, regions] = output.trimStart().startsWith("{")
    ? ["processes", processRegions(JSON.parse(output))]
    : ["bench", benchRegions(output)]
  const written = []
  const kept = []
  const filled = await fill(page, {
    [kind]: (name) => {
      const before = regionOf(page, kind, name)
      const { missing = [], text } = regions(name, before) ?? {}
      if (missing.length > 0) kept.push([name, `the run has no figure for ${missing.join("; ")}`])
      if (missing.length > 0 || text === undefined) return before
      written.push(name)
      return text
    }
  })
  // An empty region has only one blank line, as the formatter requires.
  return { page: filled.replaceAll("-->\n\n\n\n<!--", "-->\n\n<!--"), written, kept }
}
