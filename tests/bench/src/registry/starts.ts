/** Compares keys that start on demand with held keys and entities, in both APIs, and their costs among few and many. */
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { hooksOf } from "../builds.ts"
import { ratioOf } from "../report/statistics.ts"
import { Samples } from "../samples.ts"
import { atMost, type RunSection } from "../section.ts"
import type { Figures } from "./startsProgram.ts"

const run = promisify(execFile)
const program = fileURLToPath(new URL("startsProgram.ts", import.meta.url))
const [time, heap] = ["ns of CPU", "bytes"]
const calls = ["a call, 1 at a time", "a call, 50 at a time"]

const comparisons = [
  ...calls.flatMap((what) => [
    {
      what,
      unit: time,
      of: "started",
      to: "held",
      bound: 1.2,
      likeForLike: "only the calls of a started key take turns"
    },
    { what, unit: time, of: "started", to: "entity", bound: 0.5, likeForLike: "like for like: the same schema" }
  ]),
  {
    what: "a new key and its first call",
    unit: time,
    of: "started",
    to: "held",
    bound: 2.5,
    likeForLike: "only a start asks the members first"
  },
  {
    what: "a start",
    unit: time,
    of: "many",
    to: "few",
    bound: 1.5,
    likeForLike: "like for like: ten times as many keys"
  },
  {
    what: "a running key",
    unit: heap,
    of: "many",
    to: "few",
    bound: 1.5,
    likeForLike: "like for like: ten times as many keys"
  }
]

export const starts: RunSection = async ({ progress, published, quick, rounds, signal }) => {
  const samples = new Samples("starts")
  const hooks = published ? ["--import", hooksOf({ name: "gc-registry" })] : []
  const apis = ["node", "effect"]
  for (let round = 1; round <= rounds; round++) {
    progress(`starts: round ${round}`)
    for (const api of apis) {
      const sizes = quick ? ["1", "100"] : ["9", "5000"]
      const { stdout } = await run(process.execPath, ["--expose-gc", ...hooks, program, api, ...sizes], { signal })
      // The nodes of the Effect API log to the same stream.
      const { costs, ...growths } = JSON.parse(/^\{"costs".*/m.exec(stdout)?.[0] ?? "") as Figures
      for (const { nanos, subject, what } of costs) samples.add(`${api}-${subject}`, what, time, nanos)
      for (const [size, { bytes, left, nanos }] of Object.entries(growths)) {
        samples.add(`${api}-${size}`, "a start", time, nanos)
        samples.add(`${api}-${size}`, "a running key", heap, bytes)
        samples.add(`${api}-${size}`, "an ended key", heap, left)
      }
    }
  }
  const ratios = apis.flatMap((api) =>
    comparisons.flatMap(({ bound, likeForLike, of, to, unit, what }) =>
      ratioOf(samples.of(`${api}-${of}`, what, unit), samples.of(`${api}-${to}`, what, unit), {
        what,
        likeForLike,
        target: atMost(bound)
      })
    )
  )
  return { name: "starts", measurements: samples.measurements, ratios }
}
