/**
 * Writes the tables of a run into the pages that show them. It reads the run from standard input:
 *
 *     npm run -s bench -- --markdown | node scripts/measurements/main.mjs
 *     npm run -s processes -- --json | node scripts/measurements/main.mjs
 */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { root, say } from "../shared/bootstrap.mjs"
import { pages, withRun } from "./pages.mjs"

try {
  const output = await text(process.stdin)
  const results = await Promise.all(pages.map((page) => withRun(readFileSync(join(root, page), "utf8"), output)))
  for (const [index, { kept, page, written }] of results.entries()) {
    for (const [name, reason] of kept) say(`${pages[index]}: kept "${name}", because ${reason}`)
    for (const name of written) say(`${pages[index]}: wrote "${name}"`)
    if (written.length > 0) writeFileSync(join(root, pages[index]), page)
  }
  if (results.every(({ written }) => written.length === 0)) throw new Error("the run contains no complete table")
} catch (error) {
  say(`gc: ${error.message}`)
  process.exitCode = 1
}
