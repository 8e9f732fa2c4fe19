/** Compares the start of an Effect app with its start if it imports subpaths, and if it is bundled with the command from the manual. */
import { execFile } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { type Built, homeOf, rivals } from "../builds.ts"
import { compiled } from "../cluster/compiled.ts"
import { ratioOf } from "../report/statistics.ts"
import { schedule } from "../rounds.ts"
import { Samples } from "../samples.ts"
import type { RunContext, RunSection } from "../section.ts"

const run = promisify(execFile)

const root = fileURLToPath(new URL("../../../../", import.meta.url))
const source = fileURLToPath(new URL("app.ts", import.meta.url))
const subpathSource = fileURLToPath(new URL("subpathApp.ts", import.meta.url))
const sources = { Effect: source, "@gc/node": fileURLToPath(new URL("nodeApp.ts", import.meta.url)) }

const measures = [
  ["CPU time until the first answer", "ms"],
  ["memory at the first answer", "MiB"]
] as const

/** Bundles the app into a folder that has no `node_modules`, and returns the file that the manual says to run. */
const bundle = async (app: string, cwd: string, signal: AbortSignal): Promise<string> => {
  const page = readFileSync(join(root, "docs/deploy/tuning.md"), "utf8")
  const [, args, output] = /^npx rolldown (.+)\nnode (.+)$/m.exec(page) ?? []
  if (args === undefined || output === undefined)
    throw new Error("cannot find the command that bundles an app in Tuning")
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ type: "module" }))
  writeFileSync(join(cwd, "main.ts"), `import ${JSON.stringify(app)}\n`)
  await run(join(root, "node_modules/.bin/rolldown"), args.split(" "), { cwd, signal })
  return output
}

/** Runs an app with its arguments, and returns the two figures that it prints. */
const start = async (
  args: ReadonlyArray<string>,
  cwd: string,
  signal: AbortSignal
): Promise<readonly [number, number]> => {
  // The empty environment keeps the process from using a compile cache.
  const { stdout } = await run(process.execPath, args, { cwd, env: {}, signal, timeout: 60_000 })
  const values = /^started (\S+) (\S+)$/m.exec(stdout)
  if (values === null) throw new Error(`${args[0]} did not start: ${stdout}`)
  return [Number(values[1]), Number(values[2])]
}

export const startLabel = "the start"

/** Measures the CPU time that an unbundled app needs to start, with each build in turn. */
export const measureStarts = async (
  { published, quick, signal }: RunContext,
  builds: ReadonlyArray<Built>,
  api: keyof typeof sources
): Promise<Samples> => {
  const samples = new Samples("startup")
  for (const [, build] of schedule(builds, () => (quick ? 1 : 3))) {
    const [cpu] = await start([published ? compiled(sources[api], homeOf(build)) : sources[api]], root, signal)
    samples.add(build.name, startLabel, "ms", cpu)
  }
  return samples
}

export const startup: RunSection = async ({ progress, published, quick, signal }) => {
  const cwd = mkdtempSync(join(tmpdir(), "gc-startup-"))
  const samples = new Samples("startup")
  const rounds = quick ? 1 : 7
  progress(`startup: ${rounds} new processes each`)
  try {
    const programOf = (file: string): string => (published ? compiled(file, rivals) : file)
    const app = programOf(source)
    const files = { unbundled: app, subpaths: programOf(subpathSource), bundled: await bundle(app, cwd, signal) }
    for (const [, [name, file]] of schedule(Object.entries(files), () => rounds)) {
      const values = await start([file], cwd, signal)
      for (const [index, [what, unit]] of measures.entries()) samples.add(name, what, unit, values[index] ?? NaN)
    }
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
  const likeForLike = "like for like: the same app, without a compile cache"
  return {
    name: "startup",
    measurements: samples.measurements,
    ratios: measures.flatMap(([what, unit]) =>
      ["subpaths", "bundled"].flatMap((of) =>
        ratioOf(samples.of(of, what, unit), samples.of("unbundled", what, unit), { what, likeForLike })
      )
    )
  }
}
