/** Compares the calls to a registry with calls to a known node and with NATS, and its holds among few and many keys. */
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
const unit = "ns of CPU"

const comparisons = [
  { to: "gc-node-call", bound: 1.15, likeForLike: "only the registry has to find the node, and keep the order" },
  { to: "nats", bound: 0.6, likeForLike: "NATS includes its server, and doesn't encrypt" },
  { to: "gc-registry-few", bound: 1, likeForLike: "like for like: the same holds among 1,000 keys" }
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
      for (const { nanos, subject, what } of JSON.parse(stdout) as Array<Cost>) samples.add(subject, what, unit, nanos)
    } finally {
      await server?.kill()
    }
  }
  const ratios = [...new Set(samples.measurements.map(({ what }) => what))].flatMap((what) =>
    comparisons.flatMap(({ bound, likeForLike, to }) =>
      ratioOf(samples.of("gc-registry", what, unit), samples.of(to, what, unit), {
        what,
        likeForLike,
        target: atMost(bound)
      })
    )
  )
  return { name: "registry", measurements: samples.measurements, ratios }
}
