/** Compares the CPU time of every kind of operation with that in another build, in one table. This is a step of releasing. */
import { median } from "@gc/harness/statistics"
import { oldName } from "./builds.ts"
import { cpuUnit, measureCosts, type Plan } from "./calls/costs.ts"
import { ratioOf } from "./report/statistics.ts"
import { format } from "./report/tables.ts"
import type { Samples } from "./samples.ts"
import { atMost, type Measurement, type Ratio, type RunSection } from "./section.ts"
import { measureStarts } from "./startup/startup.ts"

const name = "operations"

const plans: ReadonlyArray<Plan> = [
  {
    api: "@gc/node",
    kinds: [
      "nodeTopicMessage",
      "nodeChannelMessage",
      "nodeCall",
      "nodeRow",
      "nodePresenceUpdate",
      "emit",
      "fetchSockets"
    ],
    turns: { warmUp: 1, measured: 12 }
  },
  {
    api: "Effect",
    kinds: [
      "topicMessage",
      "channelMessage",
      "topicHandler",
      "channelHandler",
      "smallCall",
      "smallRow",
      "presenceUpdate"
    ],
    turns: { warmUp: 2, measured: 12 }
  },
  // These four have their own processes, because their garbage would be collected during the turns of other operations.
  { api: "@gc/node", kinds: ["nodeSubscription"], turns: { warmUp: 1, measured: 12 } },
  { api: "Effect", kinds: ["subscription"], turns: { warmUp: 2, measured: 12 } },
  { api: "Effect", kinds: ["twoVersions"], turns: { warmUp: 2, measured: 6 } },
  { api: "Effect", kinds: ["workflow"], turns: { warmUp: 4, measured: 12 } },
  { api: "Effect", kinds: ["localEntity", "remoteEntity", "persistedEntity"], turns: { warmUp: 4, measured: 12 } }
]

/** Returns the median ratio of all turns. The range is that of the rounds, because single turns vary too much to tell anything. */
const compare = (what: string, now: Measurement, before: Measurement, rounds: number): ReadonlyArray<Ratio> => {
  const ratios = now.samples.map((sample, turn) => sample / (before.samples[turn] ?? NaN))
  const turns = ratios.length / rounds
  const medians = Array.from({ length: rounds }, (_, round) => median(ratios.slice(round * turns, (round + 1) * turns)))
  const costOf = ({ samples, unit }: Measurement): string =>
    `${format(median(samples))} ${unit === cpuUnit ? "µs" : unit}`
  return ratioOf(now, before, { what, target: atMost(1.1), likeForLike: "the same program" }).map((ratio) => ({
    ...ratio,
    of: `new, ${costOf(now)}`,
    to: `old, ${costOf(before)}`,
    spread: [Math.min(...medians), Math.max(...medians)]
  }))
}

export const operations: RunSection = async (context) => {
  if (context.against === undefined) {
    context.progress(`skipping ${name}, because it compares two builds and needs --against`)
    return { name, measurements: [], ratios: [] }
  }
  const rounds = context.quick ? 1 : context.rounds
  const both = { ...context, rounds, subjects: ["gc"] }
  const rowsOf = (api: Plan["api"], samples: Samples): ReadonlyArray<Ratio> =>
    samples.measurements.flatMap((now) => {
      const before = samples.of(oldName(now.contestant), now.what, now.unit)
      return before === undefined || now.unit === "bytes" ? [] : compare(`${api}: ${now.what}`, now, before, rounds)
    })
  const ratios: Array<Ratio> = []
  for (const plan of plans) ratios.push(...rowsOf(plan.api, await measureCosts(both, `${name} of ${plan.api}`, plan)))
  for (const api of ["@gc/node", "Effect"] as const) ratios.push(...rowsOf(api, await measureStarts(both, api)))
  return { name, measurements: [], ratios }
}
