/** Calls: one at a time, and a hundred at a time. */
import { setTimeout } from "node:timers/promises"
import { chosen, type Subject } from "../links/subjects.ts"
import { LinkPair } from "../links/pair.ts"
import { cpuOf, type Sampler } from "../links/sampler.ts"
import { runSteps, type Step } from "../links/steps.ts"
import { ratioOf } from "../report/statistics.ts"
import {
  atLeast,
  atMost,
  type Measurement,
  type Ratio,
  type RunContext,
  type RunSection,
  type Target
} from "../section.ts"
import { subjects } from "./subjects.ts"

const labels = {
  one: { what: "a call of 64 B, p50", unit: "µs" },
  many: { what: "100 calls at a time", unit: "calls/s" },
  cpu: { what: "CPU of a call, 100 at a time", unit: "µs" },
  first: { what: "CPU of one of the first 500 calls", unit: "µs" }
} as const

/** The count of calls after which V8 has optimised their code, and the maximum time for them in milliseconds. */
const warmUp = { calls: 60_000, millis: 6_000 }

/** The subjects whose first calls are measured, each time in new processes. */
const cold = new Set(["gc-rpc", "gc-node", "moleculer"])

/** Makes calls, 100 at a time. Returns the CPU time of both processes for one, in microseconds. */
const cpuOfCalls = async (pair: LinkPair, { name, variant = name }: Subject, count: number): Promise<number> => {
  await pair.listener({ order: "expect", variant, mode: "echo", size: 64, count })
  await pair.dialer({ order: "request", variant, size: 64, count, concurrency: 100 })
  return (await cpuOf(pair)) / count
}

const warmUpStep = (of: ReadonlyArray<Subject>): Step => {
  const warm = new Set<LinkPair>()
  return {
    what: "warm-up",
    of,
    measure: async (pair, subject) => {
      if (warm.has(pair)) return
      warm.add(pair)
      const until = performance.now() + warmUp.millis
      for (let made = 0; made < warmUp.calls && performance.now() < until; made += 5_000) {
        await cpuOfCalls(pair, subject, 5_000)
      }
    }
  }
}

const firstCallsStep = (context: RunContext, of: ReadonlyArray<Subject>): Step => ({
  what: labels.first.what,
  of: of.filter(({ pair }) => cold.has(pair)),
  measure: async (_warm, subject, samples) => {
    const pair = await LinkPair.start(context, subject)
    try {
      // The compiler finishes its work for the start meanwhile.
      await setTimeout(300)
      samples.add(subject.name, labels.first.what, labels.first.unit, await cpuOfCalls(pair, subject, 500))
    } finally {
      await pair.end()
    }
  }
})

const stepsOf = (context: RunContext, of: ReadonlyArray<Subject>, sampler: Sampler): ReadonlyArray<Step> => [
  ...(context.quick ? [] : [warmUpStep(of), firstCallsStep(context, of)]),
  {
    what: "one call at a time",
    of,
    measure: async (pair, subject, samples) => {
      const { p50, p99 } = await sampler.roundTrips(pair, subject)
      samples.add(subject.name, labels.one.what, labels.one.unit, p50)
      samples.add(subject.name, "a call of 64 B, p99", labels.one.unit, p99)
    }
  },
  {
    what: labels.many.what,
    of,
    measure: async (pair, subject, samples) =>
      samples.add(subject.name, labels.many.what, labels.many.unit, await sampler.requests(pair, subject))
  },
  {
    what: labels.cpu.what,
    of,
    measure: async (pair, subject, samples) =>
      samples.add(
        subject.name,
        labels.cpu.what,
        labels.cpu.unit,
        await cpuOfCalls(pair, subject, context.quick ? 200 : 5_000)
      )
  }
]

const alike = "like for like: the same group and serialization over plain TCP; gc also has membership"
const moleculer = "not alike: Moleculer serializes JSON, and neither encrypts"
const alikeJson = "like for like: promises and JSON over plain TCP"
const libp2p = "not alike: libp2p encrypts (noise), and the benchmark builds its calls from messages"

/** The ratios, those with targets first. */
const callRatios = (measurements: ReadonlyArray<Measurement>): ReadonlyArray<Ratio> => {
  const ratio = (label: keyof typeof labels, to: string, likeForLike: string, target?: Target, of = "gc-rpc") => {
    const { what } = labels[label]
    const find = (subject: string) => measurements.find((one) => one.what === what && one.contestant === subject)
    return ratioOf(find(of), find(to), { what, likeForLike, ...(target !== undefined && { target }) })
  }
  return [
    ...ratio("one", "effect-rpc", alike, atMost(1.6)),
    ...ratio("many", "effect-rpc", alike, atLeast(0.9)),
    ...ratio("many", "moleculer", moleculer, atLeast(1.3)),
    ...ratio("many", "moleculer", alikeJson, atLeast(2), "gc-node"),
    ...ratio("one", "moleculer", moleculer, atMost(1.9)),
    ...ratio("one", "moleculer", alikeJson, atMost(1.7), "gc-node"),
    ...ratio("cpu", "moleculer", moleculer),
    ...ratio("cpu", "moleculer", alikeJson, undefined, "gc-node"),
    ...ratio("one", "libp2p", libp2p),
    ...ratio("many", "libp2p", libp2p)
  ]
}

export const calls: RunSection = async (context) => {
  const of = chosen(context, subjects)
  const measurements = await runSteps("calls", context, (sampler) => stepsOf(context, of, sampler))
  return { name: "calls", measurements, ratios: callRatios(measurements) }
}
