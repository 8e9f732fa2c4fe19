/** Compares the caches of both APIs with Effect's `Cache`, on which they are built. */
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { hooksOf } from "../builds.ts"
import { ratioOf } from "../report/statistics.ts"
import { Samples } from "../samples.ts"
import { atMost, type RunSection } from "../section.ts"

/** The CPU time of one operation. */
export interface Cost {
  readonly what: string
  readonly subject: string
  readonly nanos: number
}

const run = promisify(execFile)
const program = fileURLToPath(new URL("program.ts", import.meta.url))
const unit = "ns of CPU"

const comparisons = [
  { of: "gc-cache", to: "effect-cache", hasTarget: true, likeForLike: "like for like: both are read in one fiber" },
  {
    of: "gc-node-cache",
    to: "effect-cache-promise",
    hasTarget: true,
    likeForLike: "like for like: each read is a promise that the app awaits"
  },
  { of: "gc-node-cache", to: "effect-cache", hasTarget: false, likeForLike: "only gc creates and awaits a promise" }
]

export const cache: RunSection = async ({ progress, published, quick, rounds, signal }) => {
  const samples = new Samples("cache")
  const hooks = published ? ["--import", hooksOf({ name: "gc-cache" })] : []
  for (let round = 1; round <= rounds; round++) {
    progress(`cache: round ${round}`)
    const { stdout } = await run(process.execPath, [...hooks, program, quick ? "3" : "21"], { signal })
    for (const { nanos, subject, what } of JSON.parse(stdout) as Array<Cost>) samples.add(subject, what, unit, nanos)
  }
  const ratios = [...new Set(samples.measurements.map(({ what }) => what))].flatMap((what) =>
    comparisons.flatMap(({ hasTarget, likeForLike, of, to }) =>
      ratioOf(samples.of(of, what, unit), samples.of(to, what, unit), {
        what,
        likeForLike,
        ...(hasTarget && what.startsWith("a hit") && { target: atMost(1.2) })
      })
    )
  )
  return { name: "cache", measurements: samples.measurements, ratios }
}
