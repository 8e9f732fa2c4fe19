/**
 * Writes the tables of a run into the pages that show them, and updates the figures that the README quotes. It reads the run from standard input:
 *
 *     npm run -s bench -- --markdown | node scripts/measurements/main.mjs
 *     npm run -s processes -- --json | node scripts/measurements/main.mjs
 *     npm run -s entities -- --measure | node scripts/measurements/main.mjs
 *     npm run -s sim -- --scenario cost --n 10,16,17,50,100,200 --json | node scripts/measurements/main.mjs
 */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { root, say } from "../shared/bootstrap.mjs"
import { pages, performancePage, withRun } from "./pages.mjs"
import { withQuotes } from "./readme.mjs"

const read = (page) => readFileSync(join(root, page), "utf8")

try {
  const output = await text(process.stdin)
  const results = await Promise.all(pages.map((page) => withRun(read(page), output)))
  for (const [index, { kept, page, written }] of results.entries()) {
    for (const [name, reason] of kept) say(`${pages[index]}: kept "${name}", because ${reason}`)
    for (const name of written) say(`${pages[index]}: wrote "${name}"`)
    if (written.length > 0) writeFileSync(join(root, pages[index]), page)
  }
  if (results.every(({ written }) => written.length === 0)) throw new Error("the run contains no complete table")
  writeFileSync(join(root, "README.md"), await withQuotes(read("README.md"), read(performancePage)))
} catch (error) {
  say(`gc: ${error.message}`)
  process.exitCode = 1
}
