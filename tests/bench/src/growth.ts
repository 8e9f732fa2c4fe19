/** Measures clusters of gc by their size: formation, idle nodes and broadcasts. */
import { median } from "@gc/harness/statistics"
import { fileURLToPath } from "node:url"
import { rivals } from "./builds.ts"
import { now } from "./clock.ts"
import { bare, chosen, type Subject, isGc } from "./cluster/subjects.ts"
import { ProcessGroup, type Process } from "./cluster/processes.ts"
import { effectModules } from "./cluster/modules.ts"
import { aloneNodes, gcTiming, measureIdle, nodesPerProcess } from "./cluster/idle.ts"
import { Samples } from "./samples.ts"
import { roundsOf, schedule } from "./rounds.ts"
import type { RunContext, RunSection } from "./section.ts"
import { nodesLabel, units } from "./labels.ts"

/** The timeout for the formation, in milliseconds. */
const formationTimeout = 90_000

/** The timeout for the broadcasts of a sample, and their intended duration, in milliseconds. */
const [broadcastTimeout, broadcastMillis] = [20_000, 600]

const messageBytes = 64

/** The number of broadcasts that measure how many make a sample. */
const firstBroadcasts = 200

const sizes: ReadonlyArray<number> = [10, 50, 100]

/** The modules of gc in a node. */
const entries = ["@gc/core/Channel", "@gc/core/Cluster", "@gc/discovery-static", "@gc/transport-tcp"]

/** The modules of Effect that a program needs to start a node. */
const own = ["effect/Effect", "effect/Layer", "effect/ManagedRuntime", "effect/Stream"]

/** Broadcasts from the first node, and returns the milliseconds until all others have received them. `before` counts earlier ones. */
const timeBroadcasts = async (group: ProcessGroup, messages: number, before: number): Promise<number | undefined> => {
  const [sender, ...others] = group.processes as [Process, ...Array<Process>]
  const received = group.receive(others, ({ slots }) => (before + messages) * slots.length, broadcastTimeout)
  const start = await sender.ask({ order: "broadcast", messages, bytes: messageBytes }, broadcastTimeout)
  const end = await received
  return start === undefined || end === undefined ? undefined : end - start.at
}

/** Measures broadcasts per second. */
const broadcastRates = async (group: ProcessGroup, samples: number): Promise<ReadonlyArray<number>> => {
  const first = await timeBroadcasts(group, firstBroadcasts, 0)
  if (first === undefined) return []
  const count = Math.round(Math.min(500_000, Math.max(firstBroadcasts, (firstBroadcasts / first) * broadcastMillis)))
  const rates: Array<number> = []
  for (let sample = 0; sample < samples; sample++) {
    const millis = await timeBroadcasts(group, count, firstBroadcasts + sample * count)
    if (millis === undefined) return rates
    rates.push((1_000 * count) / millis)
  }
  return rates
}

/** Measures processes with the same modules of Effect, but without gc. Returns their memory in MiB. */
const measureEffectAlone = async ({ published, signal }: RunContext, samples: Samples): Promise<number> => {
  const folder = published ? rivals : fileURLToPath(new URL("..", import.meta.url))
  const effect = bare([...new Set([...effectModules(entries, folder), ...own])])
  const used = await ProcessGroup.use({ contestant: effect, nodes: [1, 1, 1], published, signal }, (group) =>
    measureIdle(group, group.processes, { settleMillis: 1_000, windowMillis: 2_000 })
  )
  const memory = median(used.map(({ memory }) => memory))
  samples.add(effect.name, "no node", units.cpu, median(used.map(({ cpu }) => cpu)))
  samples.add(effect.name, "no node", units.memory, memory)
  return memory
}

/** The maximum size of clusters that are idle at the same time. Larger ones need the CPUs while they form. */
const maxIdleTogether = 50

/** The sizes in batches that are measured together. Builds to compare are measured one by one. */
const batchesOf = ({ against, nodes, quick }: RunContext): ReadonlyArray<ReadonlyArray<number>> => {
  const all = nodes ?? (quick ? [10] : sizes)
  if (against !== undefined) return all.map((size) => [size])
  const small = all.filter((size) => size <= maxIdleTogether)
  return [small, ...all.filter((size) => size > maxIdleTogether).map((size) => [size])].filter(
    ({ length }) => length > 0
  )
}

type Add = (unit: string, sample: number, note?: string) => void

/** Measures the formation of a cluster, and returns the time of the full mesh. */
const measureFormation = async (group: ProcessGroup, add: Add): Promise<number | undefined> => {
  const before = await group.cpuSeconds()
  const startedAt = group.start()
  const formed = await group.sees(group.processes, { up: group.processes }, formationTimeout)
  const work = (await group.cpuSeconds()) - before
  const count = await group.events()
  const note = formed === undefined ? "not within that time: the limit stands for it" : undefined
  add(units.formation, (formed === undefined ? formationTimeout : formed - startedAt) / 1_000, note)
  add(units.work, work, note)
  // A refused dial has not failed: its peer did not listen yet.
  const failed = count("dials_failed") + count("dials_reset") + count("dials_starved")
  add(units.failedDials, (100 * failed) / count("dials"))
  add(units.suspected, count("events_Suspected"))
  return formed
}

/** Measures idle nodes and broadcasts of a cluster that formed at `formed`. */
const measureAfterwards = async (
  group: ProcessGroup,
  formed: number,
  effectMemory: number,
  quick: boolean,
  add: Add
): Promise<void> => {
  const { settleMillis, windowMillis } = gcTiming(quick)
  const timing = { settleMillis: Math.max(0, formed + settleMillis - now()), windowMillis }
  const used = await measureIdle(group, group.processes.slice(0, aloneNodes), timing)
  const memory = median(used.slice(0, aloneNodes - 1).map((each) => each.memory))
  const last = used[aloneNodes - 1]
  add(units.cpu, median(used.map(({ cpu }) => cpu)))
  add(units.memory, memory)
  add(units.beyondEffect, memory - effectMemory)
  if (!quick && last !== undefined) add(units.trimmed, last.memory - effectMemory)
  const rates = await broadcastRates(group, quick ? 1 : 3)
  if (rates.length > 0) add(units.broadcasts, median(rates))
  else add(units.broadcasts, 0, `fewer than ${firstBroadcasts} reached all within ${broadcastTimeout / 1_000} s`)
}

export const growth: RunSection = async (context) => {
  const { progress, published, quick, signal } = context
  const samples = new Samples("growth")
  const all = chosen(context).filter(isGc)
  progress("growth: processes with Effect alone")
  const effectMemory = await measureEffectAlone(context, samples)
  const rounds = roundsOf(context, 1)

  /** Measures clusters of these sizes. The first one settles while the others are measured. */
  const measure = async (subject: Subject, round: number, batch: ReadonlyArray<number>): Promise<void> => {
    const [size, ...others] = batch
    if (size === undefined) return
    progress(`growth: ${size} nodes of ${subject.name}, round ${round} of ${rounds}`)
    const add: Add = (unit, sample, note) => samples.add(subject.name, nodesLabel(size), unit, sample, note)
    // The last of the measured nodes has the option. A quick run ends before it takes effect.
    const args = quick ? [] : [`n${aloneNodes}`]
    const options = { contestant: { ...subject, args }, nodes: nodesPerProcess(size), published, signal }
    await ProcessGroup.use(options, async (group) => {
      const formed = await measureFormation(group, add)
      await measure(subject, round, others)
      if (formed !== undefined) await measureAfterwards(group, formed, effectMemory, quick, add)
    })
  }

  for (const batch of batchesOf(context)) {
    for (const [round, subject] of schedule(all, () => rounds)) await measure(subject, round, batch)
  }
  return { name: "growth", measurements: samples.measurements, ratios: [] }
}
