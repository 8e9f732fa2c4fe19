/**
 * Compares the CPU time of operations, such as entity calls and streamed rows, between builds of gc. The speed of a
 * shared machine changes within a second, so the builds take short turns. Each round has new processes.
 */
import type { Worker } from "@gc/harness/Worker"
import { basename } from "node:path"
import { type Built, chosenOf, homeOf } from "../builds.ts"
import { compiled } from "../cluster/compiled.ts"
import type { Answers, Order } from "../cluster/roles/turns.ts"
import { ask, withWorkers } from "../cluster/workers.ts"
import { orderOf, roundsOf } from "../rounds.ts"
import { Samples } from "../samples.ts"
import { type RunContext } from "../section.ts"
import { type Kind, labels, type Plan, type Turns } from "./plans.ts"

export const cpuUnit = "µs of CPU"

/** The CPU time of a turn during the warm-up, and that of a measured one, in milliseconds. */
const millis = { warmUp: 1_000, turn: 60 }

/** Warms the processes of the subjects up, and then lets them take turns with each kind of operation. */
export const takeTurns = async <K>(
  { quick }: RunContext,
  all: ReadonlyArray<readonly [subject: string, process: Worker<Order<K>, Answers>]>,
  { kinds, turns }: { readonly kinds: ReadonlyArray<K>; readonly turns: Turns },
  onTurn: (subject: string, kind: K, costs: Answers["turn"]) => void
): Promise<void> => {
  // The kinds alternate here too, because a new one makes V8 discard code that it has optimised for the others.
  for (let turn = 1; turn <= (quick ? 1 : turns.warmUp); turn++) {
    for (const kind of kinds) {
      await Promise.all(all.map(([, each]) => ask(each, { order: "turn", kind, millis: quick ? 0 : millis.warmUp })))
    }
  }
  for (let turn = 1; turn <= (quick ? 1 : turns.measured); turn++) {
    for (const kind of kinds) {
      for (const [subject, each] of orderOf(all, turn)) {
        onTurn(subject, kind, await ask(each, { order: "turn", kind, millis: millis.turn }))
      }
    }
  }
}

/** Measures a plan in one new process of each build, and adds the figures of every turn to the samples. */
export const measureRound = (
  context: RunContext,
  plan: Plan,
  builds: ReadonlyArray<Built>,
  samples: Samples
): Promise<void> => {
  const { published, signal } = context
  const programOf = (build: Built): string => (published ? compiled(plan.source, homeOf(build)) : plan.source)
  const round = (spawn: (program: string) => Worker<Order<Kind>, Answers>): Promise<void> =>
    takeTurns<Kind>(
      context,
      builds.map((build) => [build.name, spawn(programOf(build))]),
      plan,
      (subject, kind, { bytes, cpu }) => {
        samples.add(subject, labels[kind], cpuUnit, cpu)
        if (kind !== "localEntity") samples.add(subject, labels[kind], "bytes", bytes)
      }
    )
  return withWorkers({ name: `process of ${basename(plan.source)}`, program: plan.source, signal }, round)
}

export const measureCosts = async (
  context: RunContext,
  name: string,
  plan: Plan,
  all: ReadonlyArray<Built>
): Promise<Samples> => {
  const samples = new Samples(name)
  const chosen = chosenOf(all, context, () => true)
  for (let number = 1; number <= roundsOf(context, 1); number++) {
    context.progress(`${name}: round ${number}`)
    await measureRound(context, plan, chosen, samples)
  }
  return samples
}
