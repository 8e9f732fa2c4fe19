import { now } from "@gc/harness/clock"
import { makeNetwork } from "@gc/harness/network"
import type { Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { type Pair, pairs } from "../harness/histories.ts"
import { times, unexpected } from "../report/rows.ts"
import { relinked } from "./network.ts"
import { type Scenario, slotOf } from "./scenario.ts"
import { startReleased } from "./upgrade.ts"

/** An unused address in the same network. */
const unused = ({ host }: Slot, step: number): string =>
  host.replace(/\d+$/, (last) => String(Number(last) + 50 * step))

/** The nodes whose address can change: one of this commit (`upgraded`), or one of the last release. */
export const movable = ["upgraded", "released"] as const

/**
 * Changes the address of one node, in a cluster where half of the nodes run the last release. A node of this commit first gets a second
 * address, and announces it to the others over its links. Returns the time until the node has new links to all others, and the pairs of
 * the other nodes.
 */
export const renumberOne = Effect.fnUntraced(function* (
  nodes: number,
  which: (typeof movable)[number],
  progress: (text: string) => void
) {
  const network = yield* makeNetwork(nodes)
  const fleet = yield* makeFleet(network.slots.map((each): Slot => ({ ...each, everywhere: true })))
  const half = Math.floor(nodes / 2)
  yield* startReleased(fleet, fleet.slots.slice(0, half))
  yield* fleet.startAt(fleet.slots.slice(half))
  yield* fleet.mesh
  const { live } = fleet
  const moved = live[which === "upgraded" ? half : 0] as NodeProcess
  const slot = slotOf(fleet, moved)
  if (which === "upgraded") {
    progress(`a second address for ${moved.name}`)
    yield* network.add(slot, unused(slot, 1))
    for (const pair of pairs(live, [moved])) yield* fleet.expectHosts(pair, [slot.host, unused(slot, 1)])
  }
  progress(`another address for ${moved.name}`)
  const at = now()
  yield* network.renumber(slot, unused(slot, 2))
  const linkedAt = yield* relinked(fleet, moved, at)
  const took = linkedAt === undefined ? [] : [linkedAt - at]
  yield* fleet.mesh
  yield* fleet.openChannels(1)
  yield* fleet.broadcast("hello")
  yield* fleet.flush
  const others = live.filter((each) => each !== moved)
  const among: ReadonlyArray<Pair> = pairs(others, others)
  return { took, among }
})

/** Changes addresses of nodes, in a cluster of this commit and the last release. */
export const renumber: Scenario = {
  name: "renumber",
  about: "changes the address of a node, in a cluster of this commit and the last release",
  namespaces: true,
  run: Effect.fnUntraced(function* ({ nodes, progress }) {
    const passes = yield* Effect.forEach(movable, (which) =>
      Effect.map(Effect.scoped(renumberOne(nodes, which, progress)), (pass) => ({ which, ...pass }))
    )
    return [
      ...passes.map(({ took, which }) =>
        times(`${which} node: new address, until its last new link`, took, 1, { max: 40_000 })
      ),
      unexpected(
        "other nodes: unexpected events",
        passes.flatMap(({ among }) => among),
        /^Up$/
      )
    ]
  })
}
