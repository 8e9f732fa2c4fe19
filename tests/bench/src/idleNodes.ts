/** Measures what a node among ten costs while its app sends nothing. The clusters of all subjects are idle at the same time. */
import { median } from "@gc/harness/statistics"
import { chosenOf } from "./builds.ts"
import { measureIdle, type Timing } from "./cluster/idle.ts"
import { ProcessGroup } from "./cluster/processes.ts"
import { gcNode, type Subject, subjects as others } from "./cluster/subjects.ts"
import { idleLabel, units } from "./labels.ts"
import { Samples } from "./samples.ts"
import type { RunContext, RunSection } from "./section.ts"

export const subjects: ReadonlyArray<Subject> = [gcNode, ...others]

/** The timeout for the formation, in milliseconds. */
const formationTimeout = 60_000

/** A process keeps compiling and collecting garbage for about a minute after its start. */
const timingOf = ({ quick }: RunContext): Timing =>
  quick ? { settleMillis: 0, windowMillis: 1_200 } : { settleMillis: 50_000, windowMillis: 30_000 }

export const idleNodes: RunSection = async (context) => {
  const { progress, published, quick, signal } = context
  const size = quick ? 2 : 10
  const samples = new Samples("idle")
  const formed: Array<readonly [Subject, ProcessGroup]> = []

  const measure = async ([{ name }, group]: (typeof formed)[number]): Promise<void> => {
    const used = await measureIdle(group, group.processes, timingOf(context))
    samples.add(name, idleLabel(size), units.cpu, median(used.map(({ cpu }) => cpu)))
    samples.add(name, idleLabel(size), units.memory, median(used.map(({ memory }) => memory)))
  }

  /** Forms the clusters one after the other, and keeps them running until all are measured. */
  const form = async ([subject, ...rest]: ReadonlyArray<Subject>): Promise<void> => {
    progress(`idle: ${subject === undefined ? "measuring" : `forming a cluster of ${subject.name}`}`)
    if (subject === undefined) return void (await Promise.all(formed.map(measure)))
    const nodes = Array.from({ length: size }, () => 1)
    await ProcessGroup.use({ contestant: subject, nodes, published, signal }, async (group) => {
      if (!(await group.form(formationTimeout))) {
        throw new Error(`${subject.name} did not form a cluster within ${formationTimeout / 1_000} s`)
      }
      formed.push([subject, group])
      await form(rest)
    })
  }

  await form(chosenOf(subjects, context, ({ name }) => name.startsWith("gc")))
  return { name: "idle", measurements: samples.measurements, ratios: [] }
}
