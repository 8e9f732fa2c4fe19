/** Compares the import of gc with the import of the modules of Effect that it uses. */
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { oldName, other, rivals } from "./builds.ts"
import { effectModules } from "./cluster/modules.ts"
import { Samples } from "./samples.ts"
import { ratioOf } from "./report/statistics.ts"
import { atMost, type RunSection } from "./section.ts"

const run = promisify(execFile)

const here = fileURLToPath(new URL("..", import.meta.url))

/** The timeout for an import, in milliseconds. */
const timeout = 30_000

const what = "import in a new process"

/** Imports modules in a new process, and returns the time in milliseconds. */
const timeImport = async (modules: ReadonlyArray<string>, cwd: string, signal: AbortSignal): Promise<number> => {
  const program = `const at = process.hrtime.bigint()
await Promise.all(${JSON.stringify(modules)}.map((module) => import(module)))
process.stdout.write(String(process.hrtime.bigint() - at))`
  const { stdout } = await run(process.execPath, ["--input-type=module", "--eval", program], { cwd, signal, timeout })
  return Number(stdout) / 1_000_000
}

export const imports: RunSection = async ({ against, progress, published, quick, signal }) => {
  const cwd = published ? rivals : here
  const modules = effectModules(["@gc/core"], cwd)
  const [core, effect] = ["@gc/core", `the ${modules.length} modules of Effect that it uses`]
  const samples = new Samples("import")
  const rounds = quick ? 5 : 7
  progress(`import: ${rounds} new processes each`)
  // Fills the page cache.
  await timeImport(["@gc/core"], cwd, signal)
  for (let round = 0; round < rounds; round++) {
    samples.add(core, what, "ms", await timeImport([core], cwd, signal))
    if (against !== undefined) samples.add(oldName(core), what, "ms", await timeImport([core], other, signal))
    samples.add(effect, what, "ms", await timeImport(modules, cwd, signal))
  }
  return {
    name: "import",
    measurements: samples.measurements,
    ratios: ratioOf(samples.of(core, what, "ms"), samples.of(effect, what, "ms"), {
      what,
      target: atMost(1.3),
      likeForLike: "like for like: both load those modules, and gc its own files, too"
    })
  }
}
