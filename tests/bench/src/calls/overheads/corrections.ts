/**
 * Measures what each group of corrections costs an entity call, by leaving out one group at a time, and then TLS. The differences are smaller than
 * those between two processes, so all variants take turns in one. A second complete variant shows the noise that remains.
 */
import type { Worker } from "@gc/harness/Worker"
import { fileURLToPath } from "node:url"
import type { Answers, Order } from "../../cluster/roles/turns.ts"
import { ask, withWorkers } from "../../cluster/workers.ts"
import { ratioOf } from "../../report/statistics.ts"
import { orderOf, roundsOf } from "../../rounds.ts"
import { Samples } from "../../samples.ts"
import type { RunSection } from "../../section.ts"
import { cpuUnit } from "../costs.ts"
import { importGroups, type Kind, type Variant } from "./groups.ts"

const name = "corrections"
const program = fileURLToPath(new URL("roles/withoutGroups.ts", import.meta.url))
const labels = { remote: "a call to a remote entity", local: "a call to a local entity" } as const
const places = ["remote", "local"] as const
const complete: Variant = { name: "all corrections", without: [] }

/** The turns that each variant takes in each place, and their CPU time in milliseconds. */
const turns = { warmUp: 20, measured: 60, millis: 25 }

export const corrections: RunSection = async (context) => {
  const { progress, quick, signal } = context
  const groups = Object.keys(await importGroups())
  const others: ReadonlyArray<Variant> = [
    { name: "all corrections again", without: [] },
    ...groups.map((group) => ({ name: `without ${group}`, without: [group] })),
    { name: "without any", without: groups },
    { name: "without TLS", without: [], isPlain: true }
  ]
  const samples = new Samples(name)
  const round = async (spawn: () => Worker<Order<Kind>, Answers>): Promise<void> => {
    const worker = spawn()
    for (let turn = quick ? 0 : -turns.warmUp; turn < (quick ? 1 : turns.measured); turn++) {
      for (const place of places) {
        for (const variant of orderOf([complete, ...others], turn)) {
          const { cpu } = await ask(worker, { order: "turn", kind: { place, variant }, millis: turns.millis })
          if (turn >= 0) samples.add(variant.name, labels[place], cpuUnit, cpu)
        }
      }
    }
  }
  for (let number = 1; number <= roundsOf(context, 1); number++) {
    progress(`${name}: round ${number}`)
    await withWorkers({ name: `process of ${name}`, program, signal }, round)
  }
  const ratios = Object.values(labels).flatMap((what) =>
    others.flatMap((variant) =>
      ratioOf(samples.of(variant.name, what, cpuUnit), samples.of(complete.name, what, cpuUnit), {
        what,
        likeForLike: "like for like: the same process"
      })
    )
  )
  return { name, measurements: samples.measurements, ratios }
}
