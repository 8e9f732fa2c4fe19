/** Takes samples of subjects. The amount of work follows the measured rate, so that all samples take about the same time. */
import { percentile } from "@gc/harness/statistics"
import type { Subject } from "./subjects.ts"
import type { LinkPair } from "./pair.ts"

/** The durations of a sample and of the warm-up before it, in milliseconds. */
export interface Durations {
  readonly sample: number
  readonly warmUp: number
  /** The warm-up before the first sample, in which V8 optimises the code. */
  readonly first: number
}

export interface OneWay {
  readonly messagesPerSecond: number
  readonly megabytesPerSecond: number
  /** The CPU time of both processes. */
  readonly cpuSecondsPerMillion: number
}

/** Times in microseconds. */
export interface RoundTrips {
  readonly p50: number
  readonly p99: number
}

interface Work {
  readonly count: number
  readonly millis: number
  readonly cpuMicros: number
}

type DoWork = (count: number) => Promise<Work>

const maxCount = 50_000_000

/** Warms up, adjusts the rate of a subject, and takes a sample. */
const measure = async (work: DoWork, durations: Durations, rates: Map<string, number>, key: string): Promise<Work> => {
  const known = rates.get(key)
  let rate = known ?? 0
  const began = performance.now()
  for (let count = known === undefined ? 64 : Math.ceil(known * durations.warmUp); ;) {
    const { millis } = await work(count)
    rate = count / Math.max(millis, 0.01)
    const spent = performance.now() - began
    if (spent >= (known === undefined ? durations.first : durations.warmUp) || count >= maxCount) break
    count = Math.min(maxCount, Math.ceil(Math.min(count * 4, Math.max(rate * durations.first * 0.5, 64))))
  }
  const done = await work(Math.min(maxCount, Math.max(16, Math.ceil(rate * durations.sample))))
  rates.set(key, done.count / Math.max(done.millis, 0.01))
  return done
}

/** The CPU time of both processes since their last order, in microseconds. */
export const cpuOf = async (pair: LinkPair): Promise<number> => {
  const [one, other] = await Promise.all([pair.listener({ order: "usage" }), pair.dialer({ order: "usage" })])
  return one.cpuMicros + other.cpuMicros
}

export class Sampler {
  readonly #rates = new Map<string, number>()
  readonly #durations: Durations

  constructor(durations: Durations) {
    this.#durations = durations
  }

  /** Measures from the first `send` until the receiver has looked at the last message. */
  async oneWay(pair: LinkPair, { name, variant = name }: Subject, size: number): Promise<OneWay> {
    const work: DoWork = async (count) => {
      await pair.listener({ order: "expect", variant, mode: "count", size, count })
      const [{ startedAt }, { at }] = await Promise.all([
        pair.dialer({ order: "flood", variant, size, count }),
        pair.listener({ order: "arrival" })
      ])
      return { count, millis: at - startedAt, cpuMicros: await cpuOf(pair) }
    }
    const { count, cpuMicros, millis } = await measure(work, this.#durations, this.#rates, `${name} ${size}`)
    const messagesPerSecond = (count / millis) * 1_000
    return {
      messagesPerSecond,
      megabytesPerSecond: (messagesPerSecond * size) / 1e6,
      cpuSecondsPerMillion: cpuMicros / count
    }
  }

  /** Measures round trips of 64 bytes, one at a time. */
  async roundTrips(pair: LinkPair, { name, variant = name }: Subject): Promise<RoundTrips> {
    let micros: ReadonlyArray<number> = []
    const work: DoWork = async (count) => {
      await pair.listener({ order: "expect", variant, mode: "echo", size: 64, count })
      micros = (await pair.dialer({ order: "ping", variant, size: 64, count })).micros
      return { count, millis: micros.reduce((sum, one) => sum + one / 1_000, 0), cpuMicros: 0 }
    }
    await measure(work, this.#durations, this.#rates, `${name} ping`)
    return { p50: percentile(micros, 0.5), p99: percentile(micros, 0.99) }
  }

  /** Measures requests of 64 bytes per second, a hundred at a time. */
  async requests(pair: LinkPair, { name, variant = name }: Subject): Promise<number> {
    const work: DoWork = async (count) => {
      await pair.listener({ order: "expect", variant, mode: "echo", size: 64, count })
      const { endedAt, startedAt } = await pair.dialer({
        order: "request",
        variant,
        size: 64,
        count,
        concurrency: 100
      })
      return { count, millis: endedAt - startedAt, cpuMicros: 0 }
    }
    const { count, millis } = await measure(work, this.#durations, this.#rates, `${name} requests`)
    return (count / millis) * 1_000
  }
}
