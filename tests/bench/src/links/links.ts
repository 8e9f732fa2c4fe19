/** Links: messages one way, round trips, and a hundred requests at a time. */
import type { RunContext, RunSection } from "../section.ts"
import { chosen } from "./subjects.ts"
import { linkRatios } from "./ratios.ts"
import type { Sampler } from "./sampler.ts"
import { runSteps, type Step } from "./steps.ts"

const sizeText = (size: number): string => (size >= 1_024 ? `${size / 1_024} KiB` : `${size} B`)

const sizesOf = ({ quick, sizes }: RunContext): ReadonlyArray<number> =>
  sizes ?? (quick ? [64, 16_384] : [64, 1_024, 16_384, 262_144])

const stepsOf = (context: RunContext, sampler: Sampler): ReadonlyArray<Step> => {
  const all = chosen(context)
  const calling = all.filter(({ calls }) => calls)
  const oneWay = sizesOf(context).map((size): Step => {
    const what = `one way, ${sizeText(size)}`
    return {
      what,
      of: all,
      measure: async (pair, subject, samples) => {
        const sample = await sampler.oneWay(pair, subject, size)
        samples.add(subject.name, what, "messages/s", sample.messagesPerSecond)
        samples.add(subject.name, what, "MB/s", sample.megabytesPerSecond)
        samples.add(subject.name, what, "CPU s/M", sample.cpuSecondsPerMillion)
      }
    }
  })
  if (context.sizes !== undefined) return oneWay
  return [
    ...oneWay,
    {
      what: "round trips of 64 B",
      of: calling,
      measure: async (pair, subject, samples) => {
        const { p50, p99 } = await sampler.roundTrips(pair, subject)
        samples.add(subject.name, "ping-pong 64 B, p50", "µs", p50)
        samples.add(subject.name, "ping-pong 64 B, p99", "µs", p99)
      }
    },
    {
      what: "100 requests at a time",
      of: calling,
      measure: async (pair, subject, samples) =>
        samples.add(subject.name, "100 requests at a time", "requests/s", await sampler.requests(pair, subject))
    }
  ]
}

export const links: RunSection = async (context) => {
  const measurements = await runSteps("links", context, (sampler) => stepsOf(context, sampler))
  return { name: "links", measurements, ratios: linkRatios(measurements) }
}
