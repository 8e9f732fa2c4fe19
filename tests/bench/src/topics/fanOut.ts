/**
 * The traffic of web servers: one message for each request, to many subscribing nodes. In `fan-out` a single node publishes, and in
 * `all-publish` the subscribing nodes take turns, each in a process of its own. In `rare-topics`, each of their messages
 * is for one user, who has a topic and is connected to two nodes, and there is one subscribe for 100 messages.
 * All figures are for one published message.
 */
import { fanOutLabel, fanOutUnits, rareLabel, type Rate } from "../labels.ts"
import { Samples } from "../samples.ts"
import type { RunContext, RunSection } from "../section.ts"
import { available, measureTeams } from "./measure.ts"
import { type Subject, subjects } from "./subjects.ts"
import type { Shape } from "./team.ts"
import { flood, requests, type Trial } from "./trials.ts"

type Traffic = Omit<Shape, "nodes">

/** Any other subject takes part only if `--contestants` names it. */
const usualSubjects = ["gc-topics", "redis", "nats", "bare-tls"]

/** Whether a subject can have this traffic. */
const takesPart = ({ measures, name }: Subject, { allPublish }: Traffic, context: RunContext): boolean => {
  return (
    measures.includes(allPublish ? "members" : "messages") &&
    (context.subjects !== undefined || usualSubjects.includes(name))
  )
}

/** V8 optimises the code of each process separately, so processes that share the messages and the CPUs take longer. */
const warmUpOf = ({ allPublish, nodes }: Shape, rate: Rate, isFirst: boolean): number => {
  if (allPublish && (rate === "max" || rate >= 1_000)) return Math.max(3_000, 500 * nodes)
  return isFirst ? 2_000 : 300
}

const trialOf = (shape: Shape, rate: Rate, isFirst: boolean): Trial => ({
  what: shape.users === undefined ? fanOutLabel(shape, rate) : rareLabel(shape.nodes, rate),
  kind: shape.allPublish ? "members" : "messages",
  millis: 1_000,
  warmUp: warmUpOf(shape, rate, isFirst),
  run: rate === "max" ? flood(500, 1, 4) : requests(rate),
  figures: (team, { count, delays, seconds, writes }, cpu) => ({
    [fanOutUnits.rate]: count / seconds,
    ...(!team.shape.allPublish && { [fanOutUnits.publisher]: cpu.publisher / count }),
    [fanOutUnits.cpu]: (cpu.publisher + cpu.subscribers + cpu.broker) / count,
    ...(shape.users !== undefined && { [fanOutUnits.writes]: writes / count }),
    ...(delays !== undefined && { [fanOutUnits.p50]: delays.p50, [fanOutUnits.p99]: delays.p99 })
  })
})

const fastestFirst = (rates: ReadonlyArray<Rate>): ReadonlyArray<Rate> => {
  const speedOf = (rate: Rate): number => (rate === "max" ? Number.MAX_VALUE : rate)
  return rates.toSorted((one, other) => speedOf(other) - speedOf(one))
}

const sectionOf =
  (name: string, traffic: Traffic, usually: Required<Pick<RunContext, "nodes" | "rates">>): RunSection =>
  async (context) => {
    const samples = new Samples(name)
    const able = subjects.filter((subject) => takesPart(subject, traffic, context))
    const chosen = available(context, able)
    for (const nodes of context.nodes ?? usually.nodes) {
      const shape = { nodes, ...traffic }
      // The fastest trial makes V8 optimise the code for the others.
      const trials = fastestFirst(context.rates ?? usually.rates).map((rate, at) => trialOf(shape, rate, at === 0))
      await measureTeams(context, { title: `${name}, ${nodes} nodes`, subjects: chosen, shape, trials }, samples)
    }
    return { name, measurements: samples.measurements, ratios: [] }
  }

export const fanOut = sectionOf(
  "fan-out",
  { allPublish: false },
  { nodes: [2, 10, 30], rates: [100, 1_000, 5_000, "max"] }
)

export const allPublish = sectionOf("all-publish", { allPublish: true }, { nodes: [3, 10], rates: [100, 1_000, "max"] })

export const rareTopics = sectionOf(
  "rare-topics",
  { allPublish: true, users: 3_000 },
  { nodes: [10, 30], rates: [1_000] }
)
