/** The memory, timers and descriptors of a process do not grow. It measures them before each round, after collecting garbage. */
import type { Usage } from "../history.ts"
import { type Court, perProcess, type Rule } from "./rule.ts"

/** The first samples are the base. A leak raises all of the last ones above it. */
const samples = 5

/** The allowed growth. The heap also holds compiled code, and the members that have ended. */
const allowed: Usage = { heap: 16 << 20, timers: 24, descriptors: 8 }

export const leaks = ({ check, count, world }: Court): Rule => {
  const stateOf = perProcess(world, () => ({ first: [] as Array<Usage>, last: [] as Array<Usage> }))
  return {
    read: (line) => {
      if (line.is !== "usage" || world.processes.get(line.by)?.isRelease === true) return
      const { first, last } = stateOf(line.by)
      if (first.length < samples) return void first.push(line)
      if (last.push(line) > samples) last.shift()
      if (last.length < samples) return
      count("checks for leaks")
      for (const what of ["heap", "timers", "descriptors"] as const) {
        const base = Math.max(...first.map((usage) => usage[what]))
        const least = Math.min(...last.map((usage) => usage[what]))
        check(least - base <= allowed[what], line.at, `leaks: ${what} of ${line.by} grew from ${base} to ${least}`)
      }
    }
  }
}
