/**
 * Measures the delay of a lone message precisely enough to compare two builds. The speed of a shared machine changes within
 * a second, so the builds take short turns. The state of a process's heap can add a fifth, so each round has new processes.
 */
import { loneLabel, topicUnits } from "../labels.ts"
import { Samples } from "../samples.ts"
import type { RunSection } from "../section.ts"
import { available, measureTeams } from "./measure.ts"
import { subjects } from "./subjects.ts"
import { type Trial, trickle } from "./trials.ts"

/** How many turns each build takes in a round. */
const turns = 40

const trialOf = (interval: number, millis: number, warmUp: number): Trial => ({
  what: loneLabel(interval),
  kind: "messages",
  millis,
  warmUp,
  run: trickle(interval),
  figures: (_, { delays }) => ({ [topicUnits.p50]: 1_000 * (delays?.p50 ?? NaN) })
})

const trials: ReadonlyArray<Trial> = [trialOf(1, 30, 3_000), trialOf(10, 70, 100)]

export const loneMessage: RunSection = async (context) => {
  const samples = new Samples("lone-message")
  if (context.against === undefined) {
    context.progress("skipping lone-message, because it compares two builds and needs --against")
    return { name: "lone-message", measurements: [], ratios: [] }
  }
  const gcTopics = subjects.filter(({ name }) => name === "gc-topics")
  const chosen = available(context, gcTopics)
  for (let round = 1; round <= context.rounds; round++) {
    context.progress(`lone-message: round ${round}`)
    const plan = { title: "", subjects: chosen, shape: { nodes: 1, allPublish: false }, trials }
    await measureTeams({ ...context, rounds: turns, progress: () => {} }, plan, samples)
  }
  return { name: "lone-message", measurements: samples.measurements, ratios: [] }
}
