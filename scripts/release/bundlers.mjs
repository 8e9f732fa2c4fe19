/** Bundles an app that uses @gc/node with the settings from the manual, and runs it in an empty folder. */
import { mkdirSync } from "node:fs"
import { createRequire } from "node:module"
import { basename, dirname, join } from "node:path"
import { promisify } from "node:util"
import { firstCodeIn, read, sectionIn } from "../../tests/harness/src/markdown.ts"
import { run } from "./bounded.mjs"

/** The settings of the bundlers in the guide, as its readers copy them. */
const settings = async () => {
  const code = firstCodeIn(sectionIn(read("docs/guides/frameworks.md"), "## Bundlers"), "js")
  return import(`data:text/javascript,${encodeURIComponent(`${code}\nexport { esbuild, webpack }`)}`)
}

const withEsbuild = (load, options) => (entry, outfile) =>
  load("esbuild").build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: "node",
    logLevel: "silent",
    ...options
  })

const withWebpack = (load, options) => async (entry, file) => {
  const output = { path: dirname(file), filename: basename(file) }
  const stats = await promisify(load("webpack"))({ mode: "production", target: "node", entry, output, ...options })
  const text = stats.toString({ all: false, errors: true, warnings: true })
  if (text !== "") throw new Error(`webpack has problems with @gc/node:\n${text}`)
}

/** Bundles the program of a project that has @gc/node installed, and returns the names of the bundlers. */
export const bundleProgram = async ({ env, folder, project, tools }) => {
  const load = createRequire(join(tools, "package.json"))
  const { esbuild, webpack } = await settings()
  const bundlers = {
    "esbuild to CommonJS": [withEsbuild(load, { format: "cjs" }), "program.cjs"],
    "esbuild to an ES module": [withEsbuild(load, esbuild), "program.mjs"],
    webpack: [withWebpack(load, webpack), "program.cjs"]
  }
  for (const [name, [bundle, file]] of Object.entries(bundlers)) {
    const at = join(folder, name.replaceAll(" ", "-"))
    mkdirSync(at, { recursive: true })
    await bundle(join(project, "bundled.js"), join(at, file))
    const output = await run("node", [file], { cwd: at, env, seconds: 60 })
    if (output !== "formed\n") throw new Error(`bundled with ${name}, the program printed ${output.trim()}`)
  }
  return Object.keys(bundlers)
}
