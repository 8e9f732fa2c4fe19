import { now } from "@gc/harness/clock"
import { makeNetwork, type Network } from "@gc/harness/network"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { timeWith } from "../harness/spans.ts"
import { amount, type Row, times } from "../report/rows.ts"
import { type Scenario, slotOf } from "./scenario.ts"

/** The number of nodes that take part in the job. */
export const nodeCount = 3

const rounds = 5

/** The time for which nodes cannot reach each other at the start. A node waits less than this for others. */
const apartMillis = 10_000

/** The maximum time until separated nodes see each other again, in milliseconds. */
const reconnectBound = 35_000

/** The times in which no node and in which two or more nodes ran the job, in milliseconds. */
interface Shares {
  readonly none: number
  readonly two: number
}

const runners = (fleet: NodeFleet): ReadonlyArray<NodeProcess> => fleet.joined.filter(({ runsJob }) => runsJob)

/** Waits until exactly `count` nodes run the job, and returns them. */
export const untilRunning = (fleet: NodeFleet, count: number) =>
  Effect.map(
    fleet.expect(`${count} nodes to run the job`, () => runners(fleet).length === count),
    () => runners(fleet) as readonly [NodeProcess, ...Array<NodeProcess>]
  )

/** The shares from `from` until now. */
const sharesSince = Effect.fnUntraced(function* (fleet: NodeFleet, from: number) {
  yield* fleet.flush
  const span = { from, to: now() }
  const spans = fleet.joined.flatMap((member) => member.spans)
  return {
    none: timeWith(spans, (running) => running === 0, span),
    two: timeWith(spans, (running) => running > 1, span)
  } satisfies Shares as Shares
})

/** Starts all nodes of a fleet at once, with the job. */
export const startWith = Effect.fnUntraced(function* (fleet: NodeFleet, minMembers: number) {
  fleet.job = { minMembers }
  const at = yield* fleet.start
  yield* fleet.mesh
  yield* untilRunning(fleet, 1)
  return yield* sharesSince(fleet, at)
})

/** Ends the process that runs the job, and restarts its node when another one runs it. */
export const endHolder = Effect.fnUntraced(function* (fleet: NodeFleet, how: "kill" | "terminate") {
  const [holder] = yield* untilRunning(fleet, 1)
  const slot = slotOf(fleet, holder)
  const [successor] = (yield* fleet.prepare([slot])) as [NodeProcess]
  const at = yield* fleet[how](holder)
  yield* fleet.expect("a process to end", () => holder.outcome !== undefined)
  yield* untilRunning(fleet, 1)
  const shares = yield* sharesSince(fleet, at)
  fleet.join(successor, slot)
  yield* fleet.mesh
  return shares
})

/** Stops the process that runs the job until another one runs it, and continues it. */
export const freezeHolder = Effect.fnUntraced(function* (fleet: NodeFleet) {
  const [holder] = yield* untilRunning(fleet, 1)
  const stopped = yield* fleet.freeze(holder)
  const [next] = yield* untilRunning(fleet, 1)
  const none = (next.spans.at(-1)?.from ?? 0) - stopped
  const resumed = yield* fleet.thaw(holder)
  yield* fleet.mesh
  yield* untilRunning(fleet, 1)
  return { none, two: (yield* sharesSince(fleet, resumed)).two } satisfies Shares as Shares
})

/** Cuts off the node that runs the job for `millis`. Returns when a second one started it, and the shares after the node is healed. */
export const partHolder = Effect.fnUntraced(function* (fleet: NodeFleet, network: Network, millis: number) {
  const [holder] = yield* untilRunning(fleet, 1)
  const slot = slotOf(fleet, holder)
  const cut = now()
  yield* network.cut(slot)
  const both = yield* untilRunning(fleet, 2)
  const second = Math.max(...both.map(({ spans }) => spans.at(-1)?.from ?? 0)) - cut
  yield* Effect.sleep(Math.max(0, cut + millis - now()))
  const healed = now()
  yield* network.heal(slot)
  yield* untilRunning(fleet, 1)
  return { second, ...(yield* sharesSince(fleet, healed)) }
})

/** Starts nodes that cannot reach each other at first. Returns how many of them ran the job then, and the shares after that. */
export const startApart = Effect.fnUntraced(function* (network: Network, minMembers: number) {
  const { slots } = network
  const fleet = yield* makeFleet(slots)
  fleet.job = { minMembers }
  yield* Effect.forEach(slots, network.cut, { discard: true })
  yield* fleet.start
  yield* Effect.sleep(apartMillis)
  yield* fleet.flush
  const alone = runners(fleet).length
  const healed = now()
  yield* Effect.forEach(slots, network.heal, { discard: true })
  yield* fleet.mesh
  yield* untilRunning(fleet, 1)
  return { alone, ...(yield* sharesSince(fleet, healed)) }
})

const repeat = <A, E, R>(count: number, one: Effect.Effect<A, E, R>) =>
  Effect.forEach(Array.from({ length: count }), () => one)

const rowsOf = (what: string, all: ReadonlyArray<Shares>, bounds: Shares): ReadonlyArray<Row> =>
  (["none", "two"] as const).map((share) => {
    const samples = all.map((shares) => shares[share])
    return times(`${what}: ${share === "two" ? "two nodes run" : "no node runs"} it`, samples, all.length, {
      max: bounds[share]
    })
  })

/** Injects faults into the node that runs a job. */
export const job: Scenario = {
  name: "job",
  about: "measures how long no node and how long two nodes run a job of one node, after faults",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ progress }) {
    const network = yield* makeNetwork(nodeCount)
    const rows: Array<Row> = []
    for (const minMembers of [1, 2]) {
      const option = `minMembers ${minMembers}`
      progress(`start, ${option}`)
      const fresh = Effect.flatMap(makeFleet(network.slots), (fleet) => startWith(fleet, minMembers))
      const together = yield* repeat(rounds, Effect.scoped(fresh))
      const { alone, two } = yield* Effect.scoped(startApart(network, minMembers))
      rows.push(
        ...rowsOf(`three start, ${option}`, together, { none: 10_000, two: 0 }),
        amount(
          `the same, without contact for 10 s: nodes that run it then`,
          alone,
          "",
          minMembers === 1 ? nodeCount : 0
        ),
        amount(`the same, from the first contact: two nodes run it`, two, "ms", reconnectBound)
      )
    }
    progress("SIGKILL")
    // Each kill gets a new cluster, because gc pauses a job whose leaders keep dying.
    const killed = Effect.flatMap(makeFleet(network.slots), (fresh) =>
      Effect.andThen(startWith(fresh, 2), endHolder(fresh, "kill"))
    )
    rows.push(...rowsOf("SIGKILL", yield* repeat(rounds, Effect.scoped(killed)), { none: 1_000, two: 0 }))
    const fleet: NodeFleet = yield* makeFleet(network.slots)
    yield* startWith(fleet, 2)
    progress("SIGTERM")
    rows.push(...rowsOf("SIGTERM", yield* repeat(rounds, endHolder(fleet, "terminate")), { none: 250, two: 250 }))
    progress("SIGSTOP until another node runs it, then SIGCONT")
    const frozen = yield* repeat(rounds, freezeHolder(fleet))
    rows.push(...rowsOf("SIGSTOP, SIGCONT", frozen, { none: 7_000, two: 2_000 }))
    const parted: Array<Effect.Success<ReturnType<typeof partHolder>>> = []
    for (const millis of [20_000, 60_000]) {
      progress(`cut off for ${millis / 1_000} s`)
      parted.push(yield* partHolder(fleet, network, millis))
    }
    const seconds = parted.map(({ second }) => second)
    return [
      ...rows,
      times("cut off, until a second node runs it", seconds, parted.length, { max: 7_000 }),
      ...rowsOf("healed", parted, { none: 0, two: reconnectBound })
    ]
  })
}
