import { now } from "@gc/harness/clock"
import { loopbackSlots } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import { makeNameServer, type NameServer } from "../harness/nameServer.ts"
import { pairs } from "../harness/histories.ts"
import { amount, times, unexpected } from "../report/rows.ts"
import { joinTimes, meshes, newcomer, groupSize } from "./alone.ts"
import type { Scenario } from "./scenario.ts"

const runs = 20

/** The bounds of a full mesh, in milliseconds. */
const meshBounds = { "one after the other": 1_000, "all at once": 1_000 }

/** Long enough for two failed lookups. */
const outageMillis = 13_000

/** The maximum interval between lookups is 6 s. */
const backBound = 7_000

/** Starts a DNS server with the records of all nodes, and makes their fleet. */
export const listedFleet = Effect.fnUntraced(function* (kind: "real" | "scripted") {
  const server = yield* makeNameServer(kind)
  const slots = yield* loopbackSlots(groupSize)
  yield* server.serve(slots)
  return yield* makeFleet(slots, server.source)
})

const outage = Effect.fnUntraced(function* (server: NameServer, progress: (text: string) => void) {
  const slots = yield* loopbackSlots(groupSize + 1)
  const first = slots.slice(0, groupSize)
  yield* server.serve(first)
  const fleet: NodeFleet = yield* makeFleet(slots, server.source)
  yield* fleet.startAt(first)
  yield* fleet.mesh
  const { live } = fleet
  progress(`${server.program} killed`)
  yield* server.kill
  yield* fleet.startAt(slots.slice(groupSize))
  yield* Effect.sleep(outageMillis)
  yield* fleet.flush
  const { fourth, ways } = newcomer(fleet)
  const early = fourth.histories.size
  progress(`${server.program} back`)
  yield* server.serve(slots)
  const joined = yield* joinTimes(fleet, ways, now())
  return [
    unexpected(
      `${server.program} killed and restarted: unexpected events among the three nodes`,
      pairs(live, live),
      /^Up$/
    ),
    amount("DNS server down: peers that a new node finds", early, "", 0),
    times("DNS server back, until the new node and the others see each other", joined, ways.length, { max: backBound })
  ]
})

/** The nodes find each other by SRV records. */
export const byDns: Scenario = {
  name: "by-dns",
  about: "three nodes with DNS as their only source; kills and restarts the DNS server",
  run: Effect.fnUntraced(function* ({ progress }) {
    const server = yield* makeNameServer("real")
    progress(`the DNS server is ${server.program}`)
    const formed = yield* meshes(runs, listedFleet("real"), meshBounds, progress)
    return [...formed, ...(yield* outage(server, progress))]
  })
}
