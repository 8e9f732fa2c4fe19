/**
 * All nodes publish flat out while one of them runs the last release, as during an upgrade. The section fails if any node
 * misses a message, or receives one twice or out of order.
 */
import { unpackReleased } from "@gc/harness/lastRelease"
import { Samples } from "../samples.ts"
import type { RunSection } from "../section.ts"
import { measureTeams } from "./measure.ts"
import { subjects } from "./subjects.ts"
import { flood, type Trial } from "./trials.ts"

export const mixed: RunSection = async (context) => {
  const samples = new Samples("mixed")
  const total = context.quick ? 10_000 : 1_000_000
  const chosen = subjects.filter(({ name }) => name === "gc-topics")
  await unpackReleased()
  for (const nodes of context.nodes ?? [10]) {
    const trial: Trial = {
      what: `${nodes} nodes that all publish, one of which runs the last release`,
      kind: "members",
      millis: 500,
      warmUp: 0,
      run: async (team, millis) => {
        do await flood(500, 1, 4)(team, millis)
        while (millis > 0 && team.published < total)
        return { count: team.published }
      },
      figures: (_, { count }) => ({ "messages that each node received in order": count })
    }
    const plan = {
      title: "mixed",
      subjects: chosen,
      shape: { nodes, allPublish: true, isMixed: true },
      trials: [trial]
    }
    await measureTeams({ ...context, rounds: 1 }, plan, samples)
  }
  return { name: "mixed", measurements: samples.measurements, ratios: [] }
}
