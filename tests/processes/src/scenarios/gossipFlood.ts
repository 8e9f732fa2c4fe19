import { now } from "@gc/harness/clock"
import { run } from "@gc/harness/commands"
import * as Effect from "effect/Effect"
import * as Fiber from "effect/Fiber"
import { fileURLToPath } from "node:url"
import type { NodeFleet } from "../harness/fleet.ts"
import { pairs } from "../harness/histories.ts"
import { meanRate } from "../harness/rates.ts"
import { amount, type Row, times, unexpected } from "../report/rows.ts"
import { groupFleet, loopbackGroup } from "./byGossip.ts"
import type { Scenario } from "./scenario.ts"

const program = fileURLToPath(new URL("../node/flood.ts", import.meta.url))

const packetsPerSecond = 20_000

const floodMillis = 10_000

/** The interval between pings to all nodes. */
const pingInterval = 50

/** The time in which a false Down would appear: the silence after which a member is down, and a second. */
const watchMillis = 7_000

/** The default group of gossip. */
const group = "230.1.1.251"

/** Sends junk for `millis` milliseconds, and returns the number of packets. */
export const flood = (port: number, millis: number) =>
  Effect.map(
    run(process.execPath, [
      "--no-warnings",
      program,
      ...[port, group, loopbackGroup, packetsPerSecond, millis].map(String)
    ]),
    Number
  )

/** Pings all nodes for a while. Returns their latencies, their mean CPU usage in percent, and their mean rate of junk. */
const measure = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const readUsages = Effect.map(fleet.readUsage(fleet.live), () => fleet.live.flatMap(({ usage }) => usage ?? []))
  const before = yield* readUsages
  const until = now() + floodMillis
  const latencies: Array<number> = []
  while (now() < until) {
    latencies.push(...(yield* fleet.ping))
    yield* Effect.sleep(pingInterval)
  }
  const after = yield* readUsages
  return { latencies, cpu: meanRate(before, after, "cpuMillis") / 10, junk: meanRate(before, after, "junk") }
})

const rowsOf = (when: string, { cpu, latencies }: Effect.Success<ReturnType<typeof measure>>, bound?: number) => [
  times(`${when}: latency of a ping`, latencies, latencies.length, bound === undefined ? {} : { p99: bound }),
  amount(`${when}: mean CPU of a node`, cpu, "%")
]

/** Sends junk to the multicast group of the nodes. */
export const gossipFlood: Scenario = {
  name: "gossip-flood",
  about: `sends ${packetsPerSecond} junk packets a second to the multicast group of three nodes, for ${floodMillis / 1_000} s`,
  run: Effect.fnUntraced(function* ({ progress }) {
    const { fleet, source } = yield* groupFleet
    yield* fleet.form
    const { live } = fleet
    // A process uses more CPU in its first seconds.
    yield* Effect.sleep(watchMillis)
    progress("without junk")
    const idle = yield* measure(fleet)
    progress("with junk")
    const junk = yield* Effect.forkChild(flood(source.port, floodMillis + pingInterval))
    const flooded = yield* measure(fleet)
    const sent = yield* Fiber.join(junk)
    yield* Effect.sleep(watchMillis)
    yield* fleet.flush
    const rows: ReadonlyArray<Row> = [
      ...rowsOf("without junk", idle),
      ...rowsOf("with junk", flooded, 250),
      amount("junk sent", (sent / (floodMillis + pingInterval)) * 1_000, "/s"),
      amount("mean junk that a node received and ignored", flooded.junk, "/s"),
      unexpected("histories other than one Up", pairs(live, live), /^Up$/)
    ]
    return rows
  })
}
