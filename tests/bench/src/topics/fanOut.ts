/**
 * The traffic of web servers: one message for each request, to many subscribing nodes. In `fan-out` a single node publishes, and in
 * `all-publish` the subscribing nodes take turns. All figures are for one published message.
 */
import { fanOutLabel, fanOutUnits, type Rate } from "../labels.ts"
import { Samples } from "../samples.ts"
import type { RunContext, RunSection } from "../section.ts"
import { available, measureTeams } from "./measure.ts"
import { subjects } from "./subjects.ts"
import type { Shape } from "./team.ts"
import { flood, requests, type Trial } from "./trials.ts"

/** The subjects that are measured unless `--contestants` names others. */
const usual: ReadonlySet<string> = new Set(["gc-topics", "redis", "nats"])

const trialOf = (shape: Shape, rate: Rate, isFirst: boolean): Trial => ({
  what: fanOutLabel(shape, rate),
  kind: "messages",
  millis: 1_000,
  warmUp: isFirst ? 2_000 : 300,
  run: rate === "max" ? flood(500, 1, 4) : requests(rate),
  figures: (team, { count, delays, seconds }, cpu) => ({
    [fanOutUnits.rate]: count / seconds,
    ...(!team.shape.allPublish && { [fanOutUnits.publisher]: cpu.publisher / count }),
    [fanOutUnits.cpu]: (cpu.publisher + cpu.subscribers + cpu.broker) / count,
    ...(delays !== undefined && { [fanOutUnits.p50]: delays.p50, [fanOutUnits.p99]: delays.p99 })
  })
})

const fastestFirst = (rates: ReadonlyArray<Rate>): ReadonlyArray<Rate> => {
  const speedOf = (rate: Rate): number => (rate === "max" ? Number.MAX_VALUE : rate)
  return rates.toSorted((one, other) => speedOf(other) - speedOf(one))
}

const sectionOf =
  (name: string, allPublish: boolean, usually: Required<Pick<RunContext, "nodes" | "rates">>): RunSection =>
  async (context) => {
    const samples = new Samples(name)
    const able = subjects.filter(
      ({ measures, name }) =>
        measures.includes(allPublish ? "members" : "messages") && (context.subjects !== undefined || usual.has(name))
    )
    const chosen = available(context, able)
    for (const nodes of context.nodes ?? usually.nodes) {
      const shape = { nodes, allPublish }
      // The fastest trial makes V8 optimise the code for the others.
      const trials = fastestFirst(context.rates ?? usually.rates).map((rate, at) => trialOf(shape, rate, at === 0))
      await measureTeams(context, { title: `${name}, ${nodes} nodes`, subjects: chosen, shape, trials }, samples)
    }
    return { name, measurements: samples.measurements, ratios: [] }
  }

export const fanOut = sectionOf("fan-out", false, { nodes: [2, 10, 30], rates: [100, 1_000, 5_000, "max"] })

export const allPublish = sectionOf("all-publish", true, { nodes: [30], rates: [100, 1_000, "max"] })
