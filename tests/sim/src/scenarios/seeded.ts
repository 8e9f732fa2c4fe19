import { limits } from "@gc/core/protocol"
import type { Measurement, Run, Scenario } from "../run.ts"
import type { Host } from "../world.ts"
import { restingMessages } from "./quiet.ts"

const plan: Scenario["plan"] = {
  short: { 20: 2, 50: 1 },
  default: { 20: 5, 50: 2, 100: 1 },
  long: { 20: 20, 50: 5, 100: 2, 300: 1 }
}

const small: Scenario["plan"] = { short: { 20: 2 }, default: { 20: 5, 50: 1 }, long: { 20: 30, 50: 5 } }

/** Long enough for every digest to travel with a heartbeat, and for the requests that follow. */
const window = 30_000

const kinds = ["frames", "writes", "entries"] as const

/** The most that each event may send besides heartbeats, by the number of nodes. Only a digest may go to every pair. */
const bounds = (size: number): Readonly<Record<string, Record<(typeof kinds)[number], number>>> => {
  const pairs = size * size
  // Short lists are sent whole.
  const lists = size <= limits.longList + 2 ? size * pairs : 3 * size
  return {
    "cold start": { frames: 8 * pairs, writes: 6 * pairs, entries: 10 * pairs + lists },
    "short pause": { frames: 10 * size, writes: 10 * size, entries: 0 },
    "all change metadata": { frames: pairs, writes: pairs, entries: 0 },
    death: { frames: pairs + 10 * size, writes: 10 * size, entries: lists },
    join: { frames: pairs + 15 * size, writes: 15 * size, entries: lists },
    "a tenth dies": { frames: 1.5 * pairs, writes: pairs / 5 + 10 * size, entries: lists }
  }
}

const traffic: Scenario = {
  name: "traffic",
  title: "discovery lists one seed: the frames, writes and entries of PEERS that each event costs",
  measurements: (size) => [
    ...Object.entries(bounds(size)).flatMap(([event, most]) =>
      kinds.map((kind): Measurement => ({ name: `${event}, ${kind}`, max: most[kind] }))
    ),
    // A window has three or four rounds of probes.
    { name: "heartbeats/s of a node", max: 1.5 * restingMessages(size) }
  ],
  plan,
  run: (run) => {
    const { world } = run
    world.directory.mode = "seed"
    const measure = (event: string, cause: () => void): void => {
      const before = { ...world.streams.traffic }
      cause()
      world.runFor(window)
      const after = world.streams.traffic
      for (const kind of kinds) run.measure(`${event}, ${kind}`, after[kind] - before[kind])
      run.measure("heartbeats/s of a node", (after.heartbeats - before.heartbeats) / (window / 1_000) / run.size)
      run.quiet()
    }
    const last = world.hosts.at(-1) as Host
    measure("cold start", () => world.startAll(1_000))
    measure("short pause", () => {
      last.node?.pause()
      world.after(1_500, () => last.node?.resume())
    })
    measure("all change metadata", () => {
      for (const node of world.nodes) node.ask({ _tag: "UpdateMetadata", metadata: { changed: "yes" } })
    })
    measure("death", () => world.kill(last))
    measure("join", () => world.start(last))
    measure("a tenth dies", () => {
      for (const host of world.hosts.slice(-Math.ceil(run.size / 10))) world.kill(host)
    })
  }
}

/** A scenario in which discovery lists only the first node, so that peer exchange has to complete the mesh. */
const withSeed = (name: string, title: string, max: number, happens: (run: Run) => void): Scenario => ({
  name: `seed-${name}`,
  title: `discovery lists one seed, and ${title}`,
  measurements: () => [{ name: "whole again", max }],
  plan: small,
  run: (run) => {
    run.world.directory.mode = "seed"
    happens(run)
    run.measure("whole again", run.quiet())
  }
})

/** Starts the last node only after the others have formed a mesh and become calm. */
const joinLate = (run: Run): void => {
  const { world } = run
  const late = world.hosts.at(-1) as Host
  for (const host of world.hosts) if (host !== late) world.start(host)
  world.runFor(window)
  run.quiet()
  world.start(late)
}

export const seeded: ReadonlyArray<Scenario> = [
  traffic,
  withSeed("firewalled", "a node joins beside one that a firewall keeps from being dialed", 10_000, (run) => {
    run.world.network.dropSyn(1)
    joinLate(run)
  }),
  withSeed("unadvertised", "a node joins beside one that advertises no address", 5_000, (run) => {
    run.world.advertised = ({ address, index }) => (index === 1 ? [] : [address])
    joinLate(run)
  })
]
