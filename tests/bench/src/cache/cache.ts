/** Compares the reads of both APIs with those of BentoCache and Redis, and a write with a call to all nodes. */
import { startRedis } from "@gc/harness/redis"
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { hooksOf } from "../builds.ts"
import { ratioOf } from "../report/statistics.ts"
import { Samples } from "../samples.ts"
import { atMost, type RunSection } from "../section.ts"
import type { Cost } from "./measure.ts"

const run = promisify(execFile)
const unit = "ns of CPU"

const bentocache = {
  to: "bentocache",
  likeForLike: "both are in memory and copy their values; only gc checks that they are current"
}

const redisGet = {
  to: "redis-get",
  likeForLike: "one GET at a time over loopback, with the server's CPU time and JSON.parse"
}

const rivalsOf = (hit: string) =>
  hit.includes("records")
    ? [{ ...bentocache, bound: 3 / 4 }]
    : [
        { ...bentocache, bound: 1 / 2 },
        { ...redisGet, bound: 1 / 25 }
      ]

const writes = [
  { what: "a write", bound: 1.2 },
  { what: "a write, 10,000 at once", bound: 0.12 }
]

export const cache: RunSection = async ({ progress, published, quick, rounds, signal }) => {
  const samples = new Samples("cache")
  const hooks = published ? ["--import", hooksOf({ name: "gc-cache" })] : []
  const sample = async (program: string, ...args: ReadonlyArray<string>): Promise<void> => {
    const path = fileURLToPath(new URL(program, import.meta.url))
    const { stdout } = await run(process.execPath, [...hooks, path, quick ? "3" : "15", ...args], { signal })
    for (const { nanos, subject, what } of JSON.parse(stdout) as Array<Cost>) samples.add(subject, what, unit, nanos)
  }
  const redis = published ? await startRedis() : undefined
  try {
    for (let round = 1; round <= rounds; round++) {
      progress(`cache: round ${round}`)
      await sample("reads.ts", ...(redis === undefined ? [] : [redis.url]))
      await sample("writes.ts", published ? "10" : "2")
    }
  } finally {
    await redis?.child.kill()
  }
  const hits = new Set(samples.measurements.map(({ what }) => what).filter((what) => what.startsWith("a hit")))
  const ofHits = [...hits].flatMap((what) =>
    ["gc-cache", "gc-node-cache"].flatMap((of) =>
      rivalsOf(what).flatMap(({ bound, likeForLike, to }) =>
        ratioOf(samples.of(of, what, unit), samples.of(to, what, unit), { what, likeForLike, target: atMost(bound) })
      )
    )
  )
  const ofWrites = writes.flatMap(({ bound, what }) =>
    ratioOf(samples.of("gc-node-cache", what, unit), samples.of("gc-call-all", "a write", unit), {
      what,
      likeForLike: "both wait for ten processes, and count the CPU time of all; the calls are made one at a time",
      target: atMost(bound)
    })
  )
  return { name: "cache", measurements: samples.measurements, ratios: [...ofHits, ...ofWrites] }
}
