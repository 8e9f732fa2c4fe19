/**
 * A loop of questions and answers over a topic to which all nodes subscribe. The first node asks, the second answers, and the
 * next question follows that answer. Such messages can't share writes, so holding them back only slows the loop down.
 */
import { ask } from "../cluster/workers.ts"
import { fanOutUnits, questionsLabel, questionsUnit } from "../labels.ts"
import { Samples } from "../samples.ts"
import type { RunSection } from "../section.ts"
import { available, measureTeams } from "./measure.ts"
import { subjects } from "./subjects.ts"
import type { Trial } from "./trials.ts"

const trialOf = (nodes: number): Trial => ({
  what: questionsLabel(nodes),
  kind: "members",
  millis: 1_000,
  warmUp: 3_000,
  run: (team, millis) => ask(team.publisher, { order: "askQuestions", millis }),
  // The CPU time is for one message, of which a question and its answer are two. The delay is that of both together.
  figures: (_, { count, delays, seconds }, { broker, subscribers }) => ({
    [questionsUnit]: count / seconds,
    [fanOutUnits.cpu]: (subscribers + broker) / (2 * count),
    ...(delays !== undefined && { [fanOutUnits.p50]: delays.p50, [fanOutUnits.p99]: delays.p99 })
  })
})

export const questions: RunSection = async (context) => {
  const samples = new Samples("questions")
  const chosen = available(
    context,
    subjects.filter(({ measures }) => measures.includes("members"))
  )
  for (const nodes of context.nodes ?? [3, 10]) {
    const shape = { nodes, allPublish: true }
    await measureTeams(
      context,
      { title: `questions, ${nodes} nodes`, subjects: chosen, shape, trials: [trialOf(nodes)] },
      samples
    )
  }
  return { name: "questions", measurements: samples.measurements, ratios: [] }
}
