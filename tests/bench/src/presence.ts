/** Measures a presence: its memory and CPU, the delay of a change, and the end of the entries of a killed member. */
import { median, sum } from "@gc/harness/statistics"
import type { Worker } from "@gc/harness/Worker"
import { setTimeout } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { rivals } from "./builds.ts"
import { now } from "./clock.ts"
import { compiled } from "./cluster/compiled.ts"
import { nodesPerProcess } from "./cluster/idle.ts"
import type { Answers, Order } from "./cluster/roles/presence.ts"
import { ask, askAll, withWorkers } from "./cluster/workers.ts"
import { Samples } from "./samples.ts"
import type { RunContext, RunSection, Section } from "./section.ts"

const program = fileURLToPath(new URL("cluster/roles/presence.ts", import.meta.url))

type Process = Worker<Order, Answers>

/** Measures one cluster. The first process has the member that writes and is killed, and the second the one whose memory is measured. */
const measure = async (
  { progress, quick }: RunContext,
  members: number,
  entries: number,
  spawn: () => Process
): Promise<Section> => {
  const samples = new Samples("presence")
  const size = `${members} × ${entries.toLocaleString("en-US")} entries`
  const add = (what: string, unit: string, sample: number) => samples.add("gc", `${size}: ${what}`, unit, sample)
  const counts = nodesPerProcess(members)
  const all = counts.map(() => spawn())
  const [writer, ...readers] = all as [Process, Process, ...Array<Process>]
  const [measured] = readers
  const cpu = async () => sum(await askAll(all, { order: "cpu" }))
  const arrival = async () => Math.max(...(await askAll(readers, { order: "arrival" })))
  progress(`presence: ${members} members join`)
  const seeds = await ask(writer, { order: "join", names: ["n0"], seeds: [] })
  const namesOf = (index: number) =>
    Array.from({ length: counts[index] ?? 0 }, (_, at) => `n${sum(counts.slice(0, index)) + at}`)
  await Promise.all(readers.map((each, index) => ask(each, { order: "join", names: namesOf(index + 1), seeds })))
  await askAll(all, { order: "open", members })

  progress(`presence: ${size}`)
  const [heapBefore, cpuBefore, startedAt] = [await ask(measured, { order: "heap" }), await cpu(), now()]
  const filled = await askAll(all, { order: "fill", entries, members })
  add("until all see all", "s", (Math.max(...filled.map(({ at }) => at)) - startedAt) / 1_000)
  add("… CPU of all members", "s", ((await cpu()) - cpuBefore) / 1_000)
  add("CPU to publish an entry", "µs", filled.at(-1)?.micros ?? Number.NaN)
  const heap = (await ask(measured, { order: "heap" })) - heapBefore
  add("heap of a member", "MiB", heap / 1_048_576)
  add("… for an entry", "B", heap / members / entries)
  for (const seen of (await askAll(all, { order: "count" })).flat()) {
    if (seen.entries === members * (entries + 1)) continue
    throw new Error(`a member sees only ${seen.entries} entries, and ${seen.members} members`)
  }
  add("CPU of a get", "µs", await ask(measured, { order: "get" }))

  progress("presence: changes")
  await askAll(readers, { order: "listen" })
  const delays = { presence: [] as Array<number>, channel: [] as Array<number> }
  for (let round = 0; round < (quick ? 3 : 15); round++) {
    for (const by of ["presence", "channel"] as const) {
      const sentAt = await ask(writer, { order: "send", by })
      delays[by].push((await arrival()) - sentAt)
    }
    // A change goes at once only after the interval between two messages.
    await setTimeout(20 + 2 * members)
  }
  add("a change, until all see it", "ms", median(delays.presence))
  add("… a broadcast on a channel", "ms", median(delays.channel))
  const [cpuIdle, idleAt] = [await cpu(), now()]
  const value = await ask(writer, { order: "burst", millis: quick ? 200 : 3_000 })
  add("1,000 writes a second, CPU of all", "% of a core", (100 * ((await cpu()) - cpuIdle)) / (now() - idleAt))

  await askAll(readers, { order: "settle", value })
  const killedAt = now()
  await writer.kill()
  add("a kill, until its entries are gone", "ms", (await arrival()) - killedAt)
  return { name: "presence", measurements: samples.measurements, ratios: [] }
}

export const measurePresence = (context: RunContext, members: number, entries: number): Promise<Section> =>
  withWorkers(
    {
      name: "process of presence",
      program: context.published ? compiled(program, rivals) : program,
      signal: context.signal
    },
    (spawn: () => Process) => measure(context, members, entries, spawn)
  )

export const presence: RunSection = (context) =>
  context.quick ? measurePresence(context, 4, 500) : measurePresence(context, 50, 2_000)
