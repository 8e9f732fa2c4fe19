/** Compares the CPU time of a call that has an output schema with 0.4.10, whose servers neither checked nor stripped their answers. */
import { unpackRelease } from "@gc/harness/lastRelease"
import type { Worker } from "@gc/harness/Worker"
import { fileURLToPath } from "node:url"
import { rivals } from "../builds.ts"
import { compiled } from "../cluster/compiled.ts"
import type { Answers, Order } from "../cluster/roles/turns.ts"
import type { Kind } from "../cluster/roles/typedCalls.ts"
import { withWorkers } from "../cluster/workers.ts"
import { ratioOf } from "../report/statistics.ts"
import { roundsOf } from "../rounds.ts"
import { Samples } from "../samples.ts"
import { atMost, type RunSection } from "../section.ts"
import { cpuUnit, takeTurns } from "./costs.ts"

const name = "typed-calls"

const baseline = { version: "0.4.10", commit: "4bb182fa262e35848d3399d62e7afbd50c566b17" }

const source = fileURLToPath(new URL("../cluster/roles/typedCalls.ts", import.meta.url))

const labels: Readonly<Record<Kind["use"], string>> = {
  listed: "a call of 110 records with a zod output",
  stripped: "the same, if the schema strips a field",
  renamed: "the same, if it also renames one"
}

export const typedCalls: RunSection = async (context) => {
  const { progress, published, signal } = context
  const samples = new Samples(name)
  const old = `gc ${baseline.version}`
  const programs = {
    gc: published ? compiled(source, rivals) : source,
    [old]: compiled(source, await unpackRelease(baseline))
  }
  const kinds = (["listed", "stripped", "renamed"] as const).map((use) => ({ use, zod: import.meta.resolve("zod") }))
  const round = (spawn: (program: string) => Worker<Order<Kind>, Answers>): Promise<void> =>
    takeTurns<Kind>(
      context,
      Object.entries(programs).map(([subject, program]) => [subject, spawn(program)]),
      { kinds, turns: { warmUp: 1, measured: 15 } },
      (subject, { use }, { cpu }) => samples.add(subject, labels[use], cpuUnit, cpu)
    )
  for (let number = 1; number <= roundsOf(context, 1); number++) {
    progress(`${name}: round ${number}`)
    await withWorkers({ name: `process of ${name}`, program: source, signal }, round)
  }
  const ratios = Object.values(labels).flatMap((what) =>
    ratioOf(samples.of("gc", what, cpuUnit), samples.of(old, what, cpuUnit), {
      what,
      likeForLike: "the same program",
      target: atMost(1.15)
    })
  )
  return { name, measurements: samples.measurements, ratios }
}
