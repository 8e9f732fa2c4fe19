/**
 * Compares the CPU time of streamed rows and tokens with plain HTTP, and that of entity calls with Effect's own runners. Each
 * contestant has one process with both ends, and they take short turns as in `costs.ts`.
 */
import type { Worker } from "@gc/harness/Worker"
import { fileURLToPath } from "node:url"
import { type Built, chosenOf, homeOf } from "../../builds.ts"
import { compiled } from "../../cluster/compiled.ts"
import type { Answers, Order } from "../../cluster/roles/turns.ts"
import { withWorkers } from "../../cluster/workers.ts"
import { ratioOf } from "../../report/statistics.ts"
import { roundsOf } from "../../rounds.ts"
import { Samples } from "../../samples.ts"
import type { RunSection } from "../../section.ts"
import { cpuUnit, takeTurns } from "../costs.ts"
import type { Turns } from "../plans.ts"

interface Subject extends Built {
  readonly role: string
}

interface Contest {
  readonly name: string
  readonly ofGc: ReadonlyArray<Subject>
  readonly rival: Subject
  /** The label of each kind of operation. */
  readonly labels: Readonly<Record<string, string>>
  readonly turns: Turns
}

const sectionOf =
  ({ labels, name, ofGc, rival, turns }: Contest): RunSection =>
  async (context) => {
    const { progress, published, signal } = context
    const samples = new Samples(name)
    const chosen = chosenOf(ofGc, { ...context, subjects: ofGc.map((each) => each.name) }, () => true)
    const programOf = (subject: Subject): string => {
      const source = fileURLToPath(new URL(subject.role, import.meta.url))
      return published ? compiled(source, homeOf(subject)) : source
    }
    const round = (spawn: (program: string) => Worker<Order<string>, Answers>): Promise<void> =>
      takeTurns(
        context,
        [...chosen, rival].map((subject) => [subject.name, spawn(programOf(subject))]),
        { kinds: Object.keys(labels), turns },
        (subject, kind, { cpu }) => samples.add(subject, labels[kind] ?? kind, cpuUnit, cpu)
      )
    for (let number = 1; number <= roundsOf(context, 1); number++) {
      progress(`${name}: round ${number}`)
      await withWorkers({ name: `process of ${name}`, program: "", signal }, round)
    }
    const ratios = Object.values(labels).flatMap((what) =>
      chosen.flatMap(({ name: of }) =>
        ratioOf(samples.of(of, what, cpuUnit), samples.of(rival.name, what, cpuUnit), {
          what,
          likeForLike: "only gc encrypts"
        })
      )
    )
    return { name, measurements: samples.measurements, ratios }
  }

export const rowLabels = { text: "a row with a text of 10 KiB", records: "a row with 10 KiB of records" } as const

export const largeRows: RunSection = sectionOf({
  name: "large-rows",
  ofGc: [
    { name: "@gc/node", role: "roles/nodeRows.ts" },
    { name: "gc with Effect", role: "roles/effectRows.ts" }
  ],
  rival: { name: "HTTP", role: "roles/httpRows.ts" },
  labels: rowLabels,
  turns: { warmUp: 1, measured: 10 }
})

export const tokenLabels = { alone: "a token of a lone stream", among50: "a token of one of 50 streams" } as const

export const tokens: RunSection = sectionOf({
  name: "tokens",
  ofGc: [
    { name: "@gc/node", role: "roles/nodeTokens.ts" },
    { name: "gc with Effect", role: "roles/effectTokens.ts" }
  ],
  rival: { name: "HTTP", role: "roles/httpTokens.ts" },
  labels: tokenLabels,
  turns: { warmUp: 2, measured: 10 }
})

export const ownRunners: RunSection = sectionOf({
  name: "own-runners",
  ofGc: [{ name: "gc", role: "roles/gcRunners.ts" }],
  rival: { name: "Effect's runners", role: "roles/effectRunners.ts" },
  labels: {
    small: "an entity call with 100 bytes",
    concurrent: "the same, 32 at a time",
    text: "an entity call with a text of 10 KiB",
    records: "an entity call with 10 KiB of records"
  },
  turns: { warmUp: 3, measured: 12 }
})
