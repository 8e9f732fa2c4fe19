/**
 * Compares gc's topics, channels and calls with Redis pub/sub, NATS and bare TLS. One process publishes 100 bytes of JSON, and two others
 * parse them. All processes share the CPUs, so the cost of a message is the CPU time of all of them, including the broker.
 */
import { oldName } from "../builds.ts"
import { topicLabels, topicUnits } from "../labels.ts"
import { ratioOf } from "../report/statistics.ts"
import { Samples } from "../samples.ts"
import type { Ratio, RunSection } from "../section.ts"
import { available, measureTeams } from "./measure.ts"
import { calls, flood, trickle, type Trial } from "./trials.ts"

const shape = { nodes: 2, allPublish: false }

/** The rate and the CPU times count each delivery to a subscriber, or each answered call. */
const trialOf = (what: string, kind: Trial["kind"], millis: number, warmUp: number, run: Trial["run"]): Trial => ({
  what,
  kind,
  millis,
  warmUp,
  run,
  figures: ({ subject }, { count, delays, seconds }, { broker, publisher, subscribers }) => {
    const counted = kind === "calls" ? count : count * shape.nodes
    return {
      [topicUnits.rate]: counted / seconds,
      ...(delays !== undefined && { [topicUnits.p50]: 1_000 * delays.p50, [topicUnits.p99]: 1_000 * delays.p99 }),
      [topicUnits.cpu]: (publisher + subscribers + broker) / counted,
      [topicUnits.publisher]: publisher / counted,
      [topicUnits.subscribers]: subscribers / counted,
      ...(subject.broker !== undefined && { [topicUnits.broker]: broker / counted })
    }
  }
})

/** A trickle is too slow to make V8 optimise its code, so it follows the trial that runs the same code much more often. */
const trials: ReadonlyArray<Trial> = [
  trialOf(topicLabels.burst, "messages", 800, 800, flood(5_000, 500, 4)),
  trialOf(topicLabels.turns, "messages", 600, 2_000, flood(500, 1, 2)),
  trialOf(topicLabels.trickle, "messages", 1_000, 300, trickle(1)),
  trialOf(topicLabels.calls, "calls", 700, 1_500, calls(64)),
  trialOf(topicLabels.call, "calls", 400, 1_000, calls(1))
]

/** Compares the CPU time of each `layerHandler` with that of the other build and of the brokers. */
const handlerRatios = (samples: Samples): ReadonlyArray<Ratio> =>
  [topicLabels.burst, topicLabels.trickle].flatMap((what) =>
    ["gc-topics-effect", "gc-channel-effect"].flatMap((of) =>
      [oldName(of), "redis-schema", "nats-schema"].flatMap((to) =>
        ratioOf(samples.of(of, what, topicUnits.cpu), samples.of(to, what, topicUnits.cpu), {
          what: `CPU time in ${what}`,
          likeForLike: to === oldName(of) ? "the same program" : "the same schema; only gc encrypts, and runs an effect"
        })
      )
    )
  )

export const topics: RunSection = async (context) => {
  const samples = new Samples("topics")
  await measureTeams(context, { title: "topics", subjects: available(context), shape, trials }, samples)
  return { name: "topics", measurements: samples.measurements, ratios: handlerRatios(samples) }
}
