/** Compares the calls to a registry with calls to a known node and with NATS, its holds among few and many keys, and its streams and misses with procedures. */
import { freePort } from "@gc/harness/ports"
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { hooksOf } from "../builds.ts"
import type { Cost } from "../cache/measure.ts"
import { ratioOf } from "../report/statistics.ts"
import { Samples } from "../samples.ts"
import { atMost, type RunSection } from "../section.ts"
import { nats, obstacleTo } from "../topics/brokers.ts"

const run = promisify(execFile)
const program = fileURLToPath(new URL("program.ts", import.meta.url))
const streams = fileURLToPath(new URL("streams.ts", import.meta.url))
const unit = "ns of CPU"

/** Calls and holds have no target here. The section `operations` keeps them from getting dearer than in the previous release. */
const comparisons = [
  { to: "gc-node-call", likeForLike: "only the registry has to find the node, and keep the order" },
  { to: "nats", likeForLike: "NATS includes its server, and doesn't encrypt" },
  { to: "gc-node-stream", bound: 1.1, likeForLike: "like for like: the same items from a procedure" },
  { to: "gc-node-call-all", bound: 0.1, likeForLike: "10,000 misses at a time share their round trips" },
  { to: "gc-registry-few", likeForLike: "like for like: the same holds among 1,000 keys" }
]

export const registry: RunSection = async ({ progress, published, quick, rounds, signal }) => {
  const samples = new Samples("registry")
  const hooks = published ? ["--import", hooksOf({ name: "gc-registry" })] : []
  const obstacle = published ? obstacleTo(nats) : "the rivals are not installed"
  if (obstacle !== undefined) progress(`registry: leaves out NATS, because ${obstacle}`)
  for (let round = 1; round <= rounds; round++) {
    progress(`registry: round ${round}`)
    const port = await freePort()
    const server = obstacle === undefined ? await nats.start(port) : undefined
    try {
      const sizes = quick ? ["3", "5000"] : ["15", "100000"]
      const broker = server === undefined ? [] : [`${port}`, `${server.pid}`]
      const { stdout } = await run(process.execPath, [...hooks, program, ...sizes, ...broker], { signal })
      const streamed = await run(process.execPath, [...hooks, streams, quick ? "1" : "9"], { signal })
      const costs = [stdout, streamed.stdout].flatMap((json) => JSON.parse(json) as Array<Cost>)
      for (const { nanos, subject, what } of costs) samples.add(subject, what, unit, nanos)
    } finally {
      await server?.kill()
    }
  }
  const ratios = [...new Set(samples.measurements.map(({ what }) => what))].flatMap((what) =>
    comparisons.flatMap(({ bound, likeForLike, to }) =>
      ratioOf(samples.of("gc-registry", what, unit), samples.of(to, what, unit), {
        what,
        likeForLike,
        ...(bound !== undefined && { target: atMost(bound) })
      })
    )
  )
  return { name: "registry", measurements: samples.measurements, ratios }
}
