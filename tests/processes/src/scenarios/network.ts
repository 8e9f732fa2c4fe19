/** Shared parts of the scenarios in network namespaces. */
import { now } from "@gc/harness/clock"
import { makeNetwork } from "@gc/harness/network"
import * as Effect from "effect/Effect"
import * as Schedule from "effect/Schedule"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { type Pair, sees } from "../harness/histories.ts"

/** Creates a network, and forms a cluster in it. */
export const formed = Effect.fnUntraced(function* (nodes: number) {
  const network = yield* makeNetwork(nodes)
  const fleet = yield* makeFleet(network.slots)
  yield* fleet.form
  return { network, fleet }
})

/** Waits until separated pairs see each other as alive, and returns the time that each of them took. */
export const reconnectTimes = Effect.fnUntraced(function* (
  fleet: NodeFleet,
  healed: number,
  apart: ReadonlyArray<Pair>
) {
  yield* fleet.waitUntil(() => apart.every(({ observer, subject }) => sees(observer, subject)), 60_000)
  yield* fleet.flush
  return apart.flatMap((pair) =>
    sees(pair.observer, pair.subject) ? [(pair.observer.history(pair.subject).at(-1)?.at ?? now()) - healed] : []
  )
})

/**
 * Waits until a node has a new link to the hosts of all other slots, and returns the time of the last one, or `undefined` after a minute.
 * It checks each host, since a node may briefly have two links to one peer.
 */
export const relinked = Effect.fnUntraced(function* (fleet: NodeFleet, member: NodeProcess, since: number) {
  const hosts = fleet.slots.filter(({ name }) => name !== member.name).map(({ host }) => host)
  const linkedAt = () => hosts.map((host) => member.usage?.linkedAt[host] ?? 0)
  const isBack = () => Math.min(...linkedAt()) >= since
  yield* fleet.readUsage([member]).pipe(Effect.repeat({ until: isBack, schedule: Schedule.spaced(50), times: 1_200 }))
  return isBack() ? Math.max(...linkedAt()) : undefined
})

/** The pairs, each in both directions. */
export const bothWays = (observed: ReadonlyArray<Pair>): ReadonlyArray<Pair> =>
  observed.flatMap(({ observer, subject }) => [
    { observer, subject },
    { observer: subject, subject: observer }
  ])
