import { type Cell, makeCell, unavailable } from "@gc/harness/network"
import { loopbackSlots, peerOf } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { mean, meanRate } from "../harness/rates.ts"
import { amount, type Row } from "../report/rows.ts"
import type { Scenario, RunContext } from "./scenario.ts"

/** The time from the start to the measurement. Peer exchange ends before. */
const settleMillis = 12_000

/** The duration of a measurement. */
const windowMillis = 20_000

/** The overhead of TLS 1.3 for each write: a header of 5 bytes, the content type, and a tag of 16 bytes. */
const recordBytes = 22

/** The number of processes that run the peers of a measured node. */
const crowdProcesses = 4

const noPeers = { by: "static", peers: [] } as const

const mebibyte = 1_048_576

/** A namespace to count traffic in, or `undefined` if this machine cannot create one. */
const cell: Effect.Effect<
  Effect.Success<typeof makeCell> | undefined,
  Effect.Error<typeof makeCell>,
  Effect.Services<typeof makeCell>
> = Effect.flatMap(unavailable, (reason) => (reason === undefined ? makeCell : Effect.succeed(undefined)))

/** The memory of a process with Effect alone. Like the nodes, it loads code that an earlier process has compiled. */
const bareMemory = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const load = Effect.gen(function* () {
    const [bare] = (yield* fleet.prepare(fleet.slots.slice(0, 1), "bare")) as [NodeProcess]
    return bare
  })
  const first = yield* load
  first.dismiss()
  yield* fleet.expect("the end of a process without gc", () => first.outcome !== undefined)
  const bare = yield* load
  yield* Effect.sleep(settleMillis)
  yield* fleet.readUsage([bare])
  bare.dismiss()
  return bare.usage?.rssBytes ?? 0
})

/** Measures idle nodes. */
const measure = Effect.fnUntraced(function* (
  label: string,
  peers: number,
  {
    fleet,
    members,
    place,
    bareRss
  }: {
    readonly fleet: NodeFleet
    readonly members: ReadonlyArray<NodeProcess>
    readonly place: Cell | undefined
    readonly bareRss: number
  }
) {
  yield* Effect.sleep(settleMillis)
  const readBytes = place === undefined ? Effect.succeed(0) : place.bytes
  const readUsages = Effect.map(fleet.readUsage(members), () => members.flatMap(({ usage }) => usage ?? []))
  const before = yield* readUsages
  const bytesBefore = yield* readBytes
  yield* Effect.sleep(windowMillis)
  const after = yield* readUsages
  const wireBytes = (yield* readBytes) - bytesBefore
  const memory = mean(after.map(({ rssBytes }) => rssBytes)) / mebibyte
  const bytes = meanRate(before, after, "frameBytes") + recordBytes * meanRate(before, after, "writes")
  const rows: Array<Row> = [
    amount(`${label}: mean CPU`, meanRate(before, after, "cpuMillis") / 10, "%"),
    amount(`${label}: mean memory (RSS)`, memory, "MiB"),
    amount(`${label}: memory in addition to Effect alone`, memory - bareRss / mebibyte, "MiB"),
    amount(`${label}: messages sent`, meanRate(before, after, "frames"), "/s", 1.2 * peers),
    amount(`${label}: bytes sent, with TLS`, bytes, "B/s", 150 * peers)
  ]
  return { rows, wire: wireBytes / (windowMillis / 1_000) }
})

const mesh = Effect.fnUntraced(function* (nodes: number, { progress }: RunContext) {
  const place = yield* cell
  const fleet = yield* makeFleet(yield* loopbackSlots(nodes, place?.prefix))
  progress(`forming a mesh of ${nodes} nodes`)
  const bareRss = yield* bareMemory(fleet)
  yield* fleet.form
  progress(`measuring ${nodes} nodes`)
  const { rows, wire } = yield* measure(`${nodes} nodes`, nodes - 1, { fleet, members: fleet.live, place, bareRss })
  const onWire =
    place === undefined
      ? []
      : [amount(`${nodes} nodes: bytes sent, with TLS, TCP, IP and ACKs`, wire / nodes, "B/s", 150 * (nodes - 1))]
  return [...rows, ...onWire]
}, Effect.scoped)

/**
 * Measures one node whose peers know only that node. It costs as much as a node in a full mesh of the same size, whose other links this
 * machine could not carry.
 */
const star = Effect.fnUntraced(function* (nodes: number, { progress }: RunContext) {
  const place = yield* cell
  const slots = yield* loopbackSlots(nodes, place?.prefix)
  const fleet = yield* makeFleet(slots)
  progress(`one node with ${nodes - 1} peers`)
  const bareRss = yield* bareMemory(fleet)
  const [hub, ...rest] = slots as [(typeof slots)[number], ...typeof slots]
  const [center, ...crowds] = (yield* fleet.prepare(slots.slice(0, 1 + crowdProcesses))) as [
    NodeProcess,
    ...Array<NodeProcess>
  ]
  const usedMillis = Effect.map(fleet.readUsage([center]), () => center.usage?.cpuMillis ?? 0)
  fleet.join(center, hub, noPeers)
  yield* fleet.expect("a node to listen", () => center.listening === 1)
  const before = yield* usedMillis
  for (const [index, crowd] of crowds.entries()) {
    fleet.joinCrowd(
      crowd,
      rest.filter((_, peer) => peer % crowdProcesses === index),
      [peerOf(hub)]
    )
  }
  yield* fleet.expect(`${nodes - 1} peers`, () => center.histories.size === nodes - 1)
  const accepting = amount(
    `1 of ${nodes}: CPU of a handshake at the accepting node`,
    ((yield* usedMillis) - before) / (nodes - 1),
    "ms"
  )
  progress(`measuring one node with ${nodes - 1} peers`)
  const { rows } = yield* measure(`1 of ${nodes}`, nodes - 1, { fleet, members: [center], place, bareRss })
  return [...rows, accepting]
}, Effect.scoped)

/** Measures the cost of idle nodes. */
export const idle: Scenario = {
  name: "idle",
  about: "measures idle nodes in meshes of N and 50, and one with 199 peers",
  run: Effect.fnUntraced(function* (context) {
    const sizes = [...new Set([context.nodes, 50])].toSorted((a, b) => a - b)
    const rows: Array<Row> = []
    for (const size of sizes) rows.push(...(yield* mesh(size, context)))
    return [...rows, ...(yield* star(200, context))]
  })
}
