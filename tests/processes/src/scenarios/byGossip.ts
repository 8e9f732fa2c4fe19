import { now } from "@gc/harness/clock"
import { makeNetwork } from "@gc/harness/network"
import { freePort } from "@gc/harness/ports"
import { loopbackSlots } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import { pairs } from "../harness/histories.ts"
import { amount, times, unexpected } from "../report/rows.ts"
import { joinTimes, meshes, newcomer, groupSize } from "./alone.ts"
import type { Scenario } from "./scenario.ts"

const runs = 20

/** The bounds of a full mesh, in milliseconds: the maxima of libcluster on the BEAM, 98 (rounded) and 467. */
const meshBounds = { "one after the other": 100, "all at once": 467 }

/** Longer than gossip remembers a silent peer (30 s). */
const blockedMillis = 40_000

/** The maximum interval between beacons is 5 s. */
const backBound = 6_000

const port = 45_892

/** The interface: loopback, so that no packet reaches a network. */
export const loopbackGroup = "127.0.0.1"

/** Makes a fleet in a multicast group on loopback. */
export const groupFleet = Effect.gen(function* () {
  const source = { by: "gossip", port: yield* Effect.promise(freePort), multicastIf: loopbackGroup } as const
  const fleet: NodeFleet = yield* makeFleet(yield* loopbackSlots(groupSize), source)
  return { fleet, source }
})

const bridged = Effect.fnUntraced(function* (nodes: number) {
  const network = yield* makeNetwork(nodes)
  const fleet: NodeFleet = yield* makeFleet(network.slots, { by: "gossip", port, multicastIf: "eth0" })
  return { network, fleet }
})

/** The nodes find each other by beacons. */
export const byGossip: Scenario = {
  name: "by-gossip",
  about: "three nodes on one host with gossip as their only source",
  run: ({ progress }) =>
    meshes(
      runs,
      Effect.map(groupFleet, ({ fleet }) => fleet),
      meshBounds,
      progress
    )
}

const blocked = Effect.fnUntraced(function* (progress: (text: string) => void) {
  const { fleet, network } = yield* bridged(groupSize + 1)
  yield* fleet.startAt(fleet.slots.slice(0, groupSize))
  yield* fleet.mesh
  const { live } = fleet
  progress(`multicast blocked for ${blockedMillis / 1_000} s`)
  yield* Effect.forEach(fleet.slots, (slot) => network.deafen(slot, port), { discard: true })
  yield* fleet.startAt(fleet.slots.slice(groupSize))
  yield* Effect.sleep(blockedMillis)
  yield* fleet.flush
  const { fourth, ways } = newcomer(fleet)
  const early = fourth.histories.size
  progress("multicast allowed again")
  yield* Effect.forEach(fleet.slots, network.heal, { discard: true })
  const joined = yield* joinTimes(fleet, ways, now())
  return [
    unexpected(
      "multicast blocked and allowed again: unexpected events among the three nodes",
      pairs(live, live),
      /^Up$/
    ),
    amount("multicast blocked: peers that a new node finds", early, "", 0),
    times("multicast allowed again, until the new node and the others see each other", joined, ways.length, {
      max: backBound
    })
  ]
})

/** The nodes find each other by beacons in a network, which then drops the beacons. */
export const gossipNet: Scenario = {
  name: "gossip-net",
  about: "the same with a network namespace for each node; blocks multicast for 40 s",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ progress }) {
    const formed = yield* meshes(
      runs,
      Effect.map(bridged(groupSize), ({ fleet }) => fleet),
      meshBounds,
      progress
    )
    return [...formed, ...(yield* blocked(progress))]
  })
}
