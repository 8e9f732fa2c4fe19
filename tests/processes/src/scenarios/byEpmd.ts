import * as Client from "@gc/discovery-epmd/unstable/Client"
import { now } from "@gc/harness/clock"
import { freePort } from "@gc/harness/ports"
import { HarnessError, loopbackSlots } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import { type NodeFleet, makeFleet } from "../harness/fleet.ts"
import type { NodeProcess } from "../harness/nodeProcess.ts"
import { allSaw, type Pair, pairs, short } from "../harness/histories.ts"
import { type Row, times, unexpected } from "../report/rows.ts"
import { joinTimes, merged, meshes, newcomer, groupSize } from "./alone.ts"
import type { Scenario } from "./scenario.ts"

const runs = 20

const rounds = 5

/** The bounds of a full mesh, in milliseconds. */
const meshBounds = { "one after the other": 1_000, "all at once": 1_000 }

/** The nodes register again, and then look up each other after 6 s at most. */
const registeredBound = 5_000
const backBound = 12_000

/** Makes a fleet without an epmd at its port, so that the first node serves as one. */
const makeEpmdFleet = Effect.fnUntraced(function* (nodes: number) {
  const port = yield* Effect.promise(freePort)
  const fleet: NodeFleet = yield* makeFleet(yield* loopbackSlots(nodes), { by: "epmd", port })
  return { fleet, port }
})

/** Waits until exactly these nodes are registered. */
export const registered = (port: number, nodes: ReadonlyArray<NodeProcess>): Effect.Effect<void, HarnessError> => {
  const wanted = nodes.map(({ name }) => short(name)).toSorted()
  const lookup = Client.names("127.0.0.1", { port }).pipe(
    Effect.map((listed) => listed.map(({ name }) => name).toSorted()),
    Effect.catch(() => Effect.succeed<ReadonlyArray<string>>([]))
  )
  const until: Effect.Effect<void> = Effect.flatMap(lookup, (names) =>
    names.join(" ") === wanted.join(" ") ? Effect.void : Effect.andThen(Effect.sleep(20), until)
  )
  return Effect.timeoutOrElse(until, {
    duration: "60 seconds",
    orElse: () =>
      Effect.fail(new HarnessError({ what: `timed out after 60 s waiting for epmd to list ${wanted.join(", ")}` }))
  })
}

/** Starts three nodes. The first one starts alone, and serves as the epmd. */
export const served = Effect.fnUntraced(function* (nodes: number) {
  const { fleet, port } = yield* makeEpmdFleet(nodes)
  yield* fleet.startAt(fleet.slots.slice(0, 1))
  const holder = fleet.live[0] as NodeProcess
  yield* fleet.expect("a node to listen", () => holder.listeningAt !== undefined)
  yield* registered(port, [holder])
  yield* fleet.startAt(fleet.slots.slice(1, groupSize))
  yield* fleet.mesh
  yield* registered(port, fleet.live)
  return { fleet, holder, port }
})

const takeover = Effect.gen(function* () {
  const { fleet, holder, port } = yield* served(groupSize + 1)
  const survivors = fleet.live.slice(1)
  const [fourth] = (yield* fleet.prepare(fleet.slots.slice(groupSize))) as [NodeProcess]
  const ended = pairs(survivors, [holder])
  const killed = yield* fleet.kill(holder)
  fleet.join(fourth, fleet.slots[groupSize]!)
  yield* registered(port, fleet.live)
  const again = now() - killed
  const { ways } = newcomer(fleet)
  const joined = yield* joinTimes(fleet, ways, killed)
  yield* fleet.waitUntil(() => allSaw(ended, "Down", killed), 15_000)
  yield* fleet.flush
  const events = unexpected(
    "node with epmd killed: unexpected events among the others",
    pairs(survivors, survivors),
    /^Up$/
  )
  const of = unexpected(
    "node with epmd killed: histories other than one Down (closed)",
    ended,
    /^Up (Suspected )?Down:closed$/
  )
  return { again, joined, ways, events, of }
})

/** The nodes register at an epmd that one of them serves. */
export const byEpmd: Scenario = {
  name: "by-epmd",
  about: "three nodes with epmd as their only source; kills the node that serves it",
  run: Effect.fnUntraced(function* ({ progress }) {
    const empty = Effect.map(makeEpmdFleet(groupSize), ({ fleet }) => fleet)
    const formed = yield* meshes(runs, empty, meshBounds, progress)
    const again: Array<number> = []
    const joined: Array<number> = []
    const of: Array<Row> = []
    const events: Array<Row> = []
    const ways: Array<Pair> = []
    for (let round = 1; round <= rounds; round++) {
      progress(`node with epmd killed, round ${round} of ${rounds}`)
      const seen = yield* Effect.scoped(takeover)
      again.push(seen.again)
      joined.push(...seen.joined)
      of.push(seen.of)
      events.push(seen.events)
      ways.push(...seen.ways)
    }
    return [
      ...formed,
      times("node with epmd killed, until all are registered again", again, rounds, { max: registeredBound }),
      ...merged(events),
      ...merged(of),
      times("the same, until a node started at the kill and the others see each other", joined, ways.length, {
        max: backBound
      })
    ]
  })
}
