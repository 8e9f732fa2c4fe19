/** The kinds of traffic that `topics` measures. The benchmark's own process paces them, so no subject carries confirmations. */
import { percentile } from "@gc/harness/statistics"
import { now } from "../clock.ts"
import { ask, askAll } from "../cluster/workers.ts"
import { topicLabels, topicUnits } from "../labels.ts"
import type { Subject } from "./subjects.ts"
import type { Team } from "./team.ts"

interface Result {
  /** The number of delivered messages or answered calls. */
  readonly count: number
  /** The figures by their units, apart from the CPU time. */
  readonly figures: Readonly<Record<string, number>>
}

export interface Trial {
  readonly what: string
  readonly kind: Subject["measures"][number]
  /** The duration of a sample, and that of the warm-up, in milliseconds. */
  readonly millis: number
  readonly warmUp: number
  readonly run: (team: Team, millis: number) => Promise<Result>
}

/**
 * Publishes batches of `turns` times `perTurn` messages. The publisher may be `ahead` batches ahead of the subscribers, which keeps
 * every process busy, but stays far below the backlog at which a broker disconnects a subscriber.
 */
const flood =
  (turns: number, perTurn: number, ahead: number): Trial["run"] =>
  async (team, millis) => {
    const [before, start, batch] = [team.published, now(), turns * perTurn]
    const orders: Array<Promise<unknown>> = []
    const failure = Promise.withResolvers<never>()
    do {
      team.published += batch
      orders.push(ask(team.publisher, { order: "publish", turns, perTurn }).catch(failure.reject))
      await Promise.race([failure.promise, team.receive(team.published - (ahead - 1) * batch)])
    } while (now() - start < millis)
    await Promise.race([failure.promise, Promise.all([...orders, team.receive()])])
    const count = (team.published - before) * team.subscribers.length
    return { count, figures: { [topicUnits.rate]: (1_000 * count) / (now() - start) } }
  }

/** The latency of a message lasts from its `publish` until the later of the two subscribers has it. */
const trickle: Trial["run"] = async (team, millis) => {
  const count = Math.ceil(millis)
  await askAll(team.subscribers, { order: "startTiming" })
  team.published += count
  const sent = await ask(team.publisher, { order: "trickle", count })
  await team.receive()
  const arrivals = await askAll(team.subscribers, { order: "stopTiming" })
  const latencies = sent.map((at, index) => 1_000 * (Math.max(...arrivals.map((times) => times[index] ?? NaN)) - at))
  return {
    count: count * team.subscribers.length,
    figures: { [topicUnits.p50]: percentile(latencies, 0.5), [topicUnits.p99]: percentile(latencies, 0.99) }
  }
}

const calls =
  (concurrency: number): Trial["run"] =>
  async (team, millis) => {
    const start = now()
    const { count, duration } = await ask(team.publisher, { order: "call", concurrency, millis })
    return {
      count,
      figures: { [topicUnits.rate]: (1_000 * count) / (now() - start), [topicUnits.p50]: 1_000 * duration }
    }
  }

/** A trickle is too slow to make V8 optimise its code, so it follows the trial that runs the same code much more often. */
export const trials: ReadonlyArray<Trial> = [
  { what: topicLabels.burst, kind: "messages", millis: 800, warmUp: 800, run: flood(10, 500, 4) },
  { what: topicLabels.turns, kind: "messages", millis: 600, warmUp: 2_000, run: flood(500, 1, 2) },
  { what: topicLabels.trickle, kind: "messages", millis: 1_000, warmUp: 300, run: trickle },
  { what: topicLabels.calls, kind: "calls", millis: 700, warmUp: 1_500, run: calls(64) },
  { what: topicLabels.call, kind: "calls", millis: 400, warmUp: 1_000, run: calls(1) }
]
