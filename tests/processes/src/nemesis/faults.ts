/** How each kind of fault begins and ends. */
import { run } from "@gc/harness/commands"
import type { HarnessError, Slot } from "@gc/harness/slots"
import * as Effect from "effect/Effect"
import type { Write } from "./history.ts"
import { type Fault, fullNodes, type LastingFaults, seedSlots } from "./plan.ts"
import type { Site } from "./site.ts"

type Step = Effect.Effect<unknown, HarnessError>

interface Steps {
  /** The indexes of the slots that it hits. Of a partition, those of one side. */
  readonly slots: ReadonlyArray<number>
  readonly how?: string
  readonly begin: Step
  readonly end: Step
}

const hour = 3_600_000

/** A pause that the detector must bear, in milliseconds. */
const shortPause = 4_000

/** The time after which every node has looked the DNS records up again, in milliseconds. */
const lookupTime = 6_000

/** What a node sends in a cluster of 20, in kbit/s. Measure it again when you give the nodes more to do. */
const traffic = { full: 160, plain: 64 }

const stepsOf = (site: Site, { kind, order, variant }: Fault): Steps => {
  const { database, disk, hosts, network, releaseSlot } = site
  const [victim = 0, other = 0] = order
  const slot = (index: number) => network.slots[index] as Slot
  const pick = <A>(...variants: ReadonlyArray<A>) => variants[variant % variants.length] as A
  const heal = Effect.forEach(network.slots, network.heal)
  const ending = (index: number, signal: "SIGKILL" | "SIGTERM"): Steps => {
    let ended: Step = Effect.void
    const begin = Effect.sync(() => (ended = site.end(index, signal)))
    return { slots: [index], how: signal, begin, end: Effect.suspend(() => ended) }
  }
  const stop = (index: number): Step =>
    Effect.sync(() => {
      site.stopped.add(index)
      site.live.get(index)?.signal("SIGSTOP")
    })
  const resume = (index: number): Step =>
    Effect.sync(() => {
      site.stopped.delete(index)
      site.live.get(index)?.signal("SIGCONT")
    })
  switch (kind) {
    case "kill":
      return ending(victim, "SIGKILL")
    case "term":
      return ending(victim, "SIGTERM")
    case "stop":
      return { slots: [victim], begin: stop(victim), end: resume(victim) }
    case "pauses": {
      // The pauses overlap. Each is short enough that its node must not be declared down, even while its watchers pause.
      const paused = order.filter((index) => !site.stopped.has(index)).slice(0, pick(2, 4, order.length >> 1))
      const pause = (index: number, place: number) =>
        Effect.all([
          Effect.sleep((place * 3_000) / paused.length),
          stop(index),
          Effect.sleep(shortPause),
          resume(index)
        ])
      return { slots: paused, begin: Effect.forEach(paused, pause, { concurrency: "unbounded" }), end: Effect.void }
    }
    case "isolate":
      return { slots: [victim], begin: network.cut(slot(victim)), end: heal }
    case "partition": {
      const side = order.slice(0, pick(2, 3, order.length >> 1))
      const rest = [...order.slice(side.length), releaseSlot]
      return { slots: side, begin: network.part(side.map(slot), rest.map(slot)), end: heal }
    }
    case "cut":
      return { slots: [victim, other], begin: network.part([slot(victim)], [slot(other)]), end: heal }
    case "one-way":
      return { slots: [victim, other], begin: network.oneWay(slot(victim), slot(other)), end: heal }
    case "loss": {
      const share = pick(0.02, 0.05, 0.1)
      return { slots: [...order, releaseSlot], how: `${share * 100} %`, begin: network.lose(share), end: heal }
    }
    case "delay": {
      // Packets wait in the queue of a line, because not every kernel has netem. The slow line carries all that the node sends. The
      // overloaded one keeps dropping packets, until the node may look dead to some of its peers.
      const [how, share] = pick(["overloaded", 0.4], ["slow", 2])
      const rate = share * (victim < fullNodes ? traffic.full : traffic.plain)
      const [command = "", ...args] = slot(victim).prefix
      const tc = (words: string) => run(command, [...args, "tc", "qdisc", ...words.split(" ")])
      const begin = tc(`add dev eth0 root tbf rate ${rate}kbit burst 1600 latency 500ms`)
      return { slots: [victim], how, begin, end: tc("del dev eth0 root") }
    }
    case "clock": {
      const jump = pick(-12 * hour, -hour, -20_000, 20_000, hour, 12 * hour)
      const set = (offset: number) => Effect.sync(() => site.tell(victim, { order: "clock", offset }))
      return { slots: [victim], how: `${jump / 1_000} s`, begin: set(jump), end: set(0) }
    }
    case "disk":
      return { slots: [], begin: disk.fill, end: disk.free }
    case "database":
      return pick<Steps>(
        { slots: [], how: "killed", begin: database.kill, end: database.start },
        { slots: [], how: "stopped", begin: database.freeze, end: database.thaw }
      )
    case "dns": {
      const [how, listed] = pick<readonly [string, ReadonlyArray<string>]>(
        ["no such domain", []],
        ["one node", [slot(victim).host]],
        ["addresses without nodes", hosts.map((host) => host.replace(/\d+$/, (last) => `${Number(last) + 100}`))]
      )
      return { slots: [], how, begin: site.list(listed), end: site.list(hosts) }
    }
    case "release":
      return site.live.has(releaseSlot)
        ? ending(releaseSlot, pick("SIGKILL", "SIGTERM"))
        : { slots: [releaseSlot], how: "comes", begin: Effect.sync(() => site.launch(releaseSlot)), end: Effect.void }
  }
}

/** Records a fault and begins it. Returns the step that ends it. */
export const inject = (site: Site, fault: Fault, write: Write): Effect.Effect<Step, HarnessError> =>
  Effect.suspend(() => {
    const { begin, end, how, slots } = stepsOf(site, fault)
    write({ is: "fault", kind: fault.kind, seats: slots.map((index) => `n${index + 1}`), ...(how && { how }) })
    return Effect.as(begin, end)
  })

/** Makes one node busy, or none. */
export const keepBusy = (site: Site, busy: LastingFaults["busy"]): void => {
  for (const slot of site.live.keys()) site.tell(slot, { order: "busy", millis: slot === busy?.slot ? busy.millis : 0 })
}

/**
 * Ends the seeds, and splits some plain nodes off for a while. No discovery on either side then lists a running node on the other, so the
 * nodes have to search for their former members. Returns the step that lists all nodes again.
 */
export const retireSeeds = Effect.fnUntraced(function* (
  site: Site,
  { hold, side }: NonNullable<LastingFaults["retirement"]>,
  write: Write
) {
  const { hosts, network, releaseSlot } = site
  yield* site.list(hosts.filter((_, index) => seedSlots.includes(index)))
  yield* Effect.sleep(lookupTime)
  yield* Effect.forEach(seedSlots, (slot, place) => site.end(slot, place === 0 ? "SIGTERM" : "SIGKILL"))
  write({ is: "seeds", areRetired: true })
  const rest = [...hosts.keys(), releaseSlot].filter((index) => !side.includes(index))
  const slotsOf = (indexes: ReadonlyArray<number>) => indexes.map((index) => network.slots[index] as Slot)
  write({ is: "fault", kind: "partition", seats: side.map((index) => `n${index + 1}`), how: "without the seeds" })
  yield* network.part(slotsOf(side), slotsOf(rest))
  yield* Effect.sleep(hold)
  yield* Effect.forEach(network.slots, network.heal)
  return Effect.suspend(() => {
    write({ is: "seeds", areRetired: false })
    return site.list(hosts)
  })
})
