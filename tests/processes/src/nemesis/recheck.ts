/** Checks the history of a run again: `node tests/processes/src/nemesis/recheck.ts FOLDER/history.jsonl`. */
import { existsSync } from "node:fs"
import { readerOf } from "../harness/historyFile.ts"
import { Checker } from "./checker/checker.ts"
import type { Line } from "./history.ts"

const [path = ""] = process.argv.slice(2)

if (existsSync(path)) {
  const checker = new Checker((violation) => process.stdout.write(`${violation}\n`))
  readerOf<Line>(path, (line) => checker.read(line))()
  const { counts, violations } = checker.verdict()
  for (const [what, count] of Object.entries({ ...counts, violations })) process.stdout.write(`${what}: ${count}\n`)
  process.exitCode = violations === 0 ? 0 : 1
} else {
  process.stderr.write(`recheck: there is no file "${path}": expected the path of a history.jsonl\n`)
  process.exitCode = 2
}
