/** Fills the regions of a page, such as `<!-- bench: NAME -->`, from the output of a run. */
import { fill } from "../reference/regions.mjs"
import { benchRegions } from "./bench.mjs"
import { entityRegions } from "./entities.mjs"
import { processRegions } from "./processes.mjs"
import { simulationRegions } from "./simulation.mjs"
import { regionOf } from "./tables.mjs"

export const performancePage = "docs/internals/performance.md"

/** The pages that have such regions. */
export const pages = [performancePage, "tests/bench/README.md", "tests/processes/README.md"]

/** Recognises the command that has printed a run, and returns the kind of its regions with the function that writes them. */
const regionsOf = (output) => {
  if (output.startsWith("|")) return ["entities", entityRegions(output)]
  if (!output.startsWith("{")) return ["bench", benchRegions(output)]
  const run = JSON.parse(output)
  return run.rows === undefined ? ["processes", processRegions(run)] : ["sim", simulationRegions(run.rows)]
}

/**
 * Returns the new page, and the names of the regions that were written. A region stays as it is if the run didn't measure
 * it. If the run measured only a part of it, it also stays, and `kept` says what was missing.
 */
export const withRun = async (page, output) => {
  const [kind, regions] = regionsOf(output.trimStart())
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
