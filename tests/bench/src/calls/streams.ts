/** Calls that return a stream: in chunks and in single rows on loopback, and in single rows over a network with a delay. */
import { type Delayed, delayed } from "@gc/harness/delay"
import { median } from "@gc/harness/statistics"
import { streamLabels } from "../labels.ts"
import { LinkPair } from "../links/pair.ts"
import type { Sampler } from "../links/sampler.ts"
import { runSteps, type Step } from "../links/steps.ts"
import { chosen, type Subject } from "../links/subjects.ts"
import type { RunContext, RunSection } from "../section.ts"
import { subjects } from "./subjects.ts"

/** The delay in each direction, in milliseconds. It is long enough for the CPU time to matter little. */
const delay = 5

const rows = 2_000

/** The subjects that don't encrypt, as far as they have a choice. */
const measured: ReadonlySet<string> = new Set(["gc-rpc", "gc-node", "effect-rpc", "moleculer", "libp2p"])

/** Returns the time of a stream of single rows, divided by the time of a call over the same network. */
const roundTripsOf = async (context: RunContext, subject: Subject): Promise<number> => {
  const { name, variant = name } = subject
  let network: Delayed | undefined
  let pair: LinkPair | undefined
  try {
    pair = await LinkPair.start(context, subject, async (address) => {
      const portAt = address.lastIndexOf(":") + 1
      network = await delayed(Number(address.slice(portAt)), delay)
      return `${address.slice(0, portAt)}${network.port}`
    })
    const { micros } = await pair.dialer({ order: "ping", variant, size: 64, count: 15 })
    const { endedAt, startedAt } = await pair.dialer({ order: "stream", variant, size: 64, count: rows, together: 1 })
    return (1_000 * (endedAt - startedAt)) / median(micros)
  } finally {
    await pair?.end()
    network?.close()
  }
}

const stepsOf = (context: RunContext, of: ReadonlyArray<Subject>, sampler: Sampler): ReadonlyArray<Step> => {
  const onLoopback = ({ unit, what }: { readonly what: string; readonly unit: string }, together: number): Step => ({
    what,
    of,
    measure: async (pair, subject, samples) =>
      samples.add(subject.name, what, unit, await sampler.elements(pair, subject, together))
  })
  const { unit, what } = streamLabels.delayed
  return [
    onLoopback(streamLabels.chunks, 64),
    onLoopback(streamLabels.rows, 1),
    {
      what,
      of: of.filter(({ pair }) => pair.startsWith("gc-")),
      measure: async (_onLoopback, subject, samples) =>
        samples.add(subject.name, what, unit, await roundTripsOf(context, subject))
    }
  ]
}

export const streams: RunSection = async (context) => {
  const of = chosen(context, subjects).filter(({ pair }) => measured.has(pair))
  const measurements = await runSteps("streams", context, (sampler) => stepsOf(context, of, sampler))
  return { name: "streams", measurements, ratios: [] }
}
