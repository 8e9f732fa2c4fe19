/** Bundles the live page of packages/ui from its folder `page` into one module, so that it is there however the package is installed. `--check` compares instead. */
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { rolldown } from "rolldown"
import { root } from "../shared/bootstrap.mjs"
import { report } from "../shared/sources.mjs"

const folder = join(root, "packages/ui/page")
const read = (name) => readFileSync(join(folder, name), "utf8")

const bundle = await rolldown({
  input: join(folder, "main.tsx"),
  platform: "browser",
  transform: { target: "es2024" },
  checks: { bundlerTimings: false },
  onLog: (level, log) => {
    if (level !== "debug" && level !== "info") throw new Error(log.message)
  }
})
const { output } = await bundle.generate({ format: "iife", minify: true })
await bundle.close()

const insert = (html, tag, text) => {
  // The text must not close its element.
  const safe = text.replaceAll(`</${tag}`, `<\\/${tag}`).trim()
  return html.replace(`<${tag}></${tag}>`, () => `<${tag}>\n${safe}\n</${tag}>`)
}

const licence = `/*! This page contains Preact.\n\n${read("../node_modules/preact/LICENSE").trim()}\n*/\n`
const style = read("page.css").replaceAll(/\/\*.*?\*\/|\n */gs, (found) => (found.startsWith("\n") ? " " : ""))
const html = insert(insert(read("page.html"), "style", style), "script", licence + output[0].code)
const source = `/** The live page, written by "npm run generate". */\nexport const html: string = ${JSON.stringify(html)}\n`
const target = "packages/ui/src/internal/html.ts"
const path = join(root, target)
const isDifferent = !existsSync(path) || readFileSync(path, "utf8") !== source
if (process.argv.includes("--check")) {
  report(
    isDifferent ? [`${target} differs from its sources: run "npm run generate"`] : [],
    "The live page is up to date."
  )
} else if (isDifferent) {
  writeFileSync(path, source)
  process.stderr.write(`wrote ${target}\n`)
}
