/**
 * Appends a line for each test file to the file that `TEST_COSTS` names: its seconds of CPU, its seconds on the clock, and its path.
 * The CPU time includes the processes that the file has started and waited for. Unlike the clock, it changes little on a busy machine.
 */
import { appendFileSync, readFileSync } from "node:fs"
import { join, relative } from "node:path"
import { afterAll, expect } from "vitest"

/** Linux counts in hundredths of a second. The four fields are the user and system time of this process and of its children. */
const cpuSeconds = (): number => {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? []
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100
}

const costs = process.env["TEST_COSTS"] ?? ""
const file = relative(join(import.meta.dirname, "../.."), expect.getState().testPath ?? "")
const before = { cpu: cpuSeconds(), clock: performance.now() }

// vitest runs this hook after those of the test file, which stop its servers.
afterAll(() => {
  const seconds = [cpuSeconds() - before.cpu, (performance.now() - before.clock) / 1_000]
  appendFileSync(costs, `${seconds.map((each) => each.toFixed(1).padStart(7)).join(" ")}  ${file}\n`)
})
