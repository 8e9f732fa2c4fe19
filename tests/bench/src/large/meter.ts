/** Measures what each step in the life of a cluster costs. */
import { sum } from "@gc/harness/statistics"
import type { Worker } from "@gc/harness/Worker"
import { existsSync, readFileSync } from "node:fs"
import { setTimeout } from "node:timers/promises"
import { now } from "../clock.ts"
import { gcTiming } from "../cluster/idle.ts"
import type { Answers, Order } from "../cluster/roles/large.ts"
import { ask, askAll, saveProfiles } from "../cluster/workers.ts"
import { stepLabel, steps, stepUnits } from "../labels.ts"
import type { Samples } from "../samples.ts"
import type { RunContext } from "../section.ts"

export type Process = Worker<Order, Answers>

type Usage = Answers["usage"]

export interface Step {
  readonly name: string
  /** The processes that are measured. */
  readonly processes: ReadonlyArray<Process>
  readonly act: () => Promise<unknown>
  /** The step has finished when each of their nodes has this many members, and this many of them are leaders. */
  readonly until: { readonly size: number; readonly leaders: number }
}

/** What was used and seen in a window of time. */
interface Cost {
  readonly name: string
  /** The time until the step finished. The window also includes the aftermath. */
  readonly seconds: number
  readonly isFinished: boolean
  readonly windowSeconds: number
  readonly wireBytes: number | undefined
  readonly used: ReadonlyArray<{ readonly process: Process; readonly before: Usage; readonly after: Usage }>
}

/** How long the measurement goes on after a step has finished, in milliseconds. Peer exchange may be delayed for this long. */
const aftermathOf = (quick: boolean): number => (quick ? 100 : 15_000)

/** The timeout for a step, in milliseconds. It grows with the number of links. */
const limitOf = (size: number): number => Math.min(600_000, 120_000 * Math.max(1, (size / 100) ** 2))

/** The bytes that all programs have sent over loopback, including the headers of TCP and IP. Only Linux reports them. */
const loopbackBytes = (): number | undefined =>
  existsSync("/proc/net/dev") ? Number(/\blo:\s*(\d+)/.exec(readFileSync("/proc/net/dev", "utf8"))?.[1]) : undefined

const growthOf = (used: Cost["used"], key: keyof Usage): number =>
  sum(used.map(({ after, before }) => after[key] - before[key]))

/** Waits until a step has finished, and returns whether it did so before the deadline. */
const settle = async ({ processes, until: { leaders, size } }: Step, deadline: number): Promise<boolean> => {
  while (now() < deadline) {
    const states = await askAll(processes, { order: "settle", size, deadline })
    if (states.every(({ isSettled }) => isSettled) && sum(states.map((state) => state.leaders)) === leaders) return true
    await setTimeout(100)
  }
  return false
}

/** Measures the steps of one cluster. */
export class Meter {
  readonly #context: RunContext
  readonly #subject: string
  readonly #cluster: string
  readonly #costs: Array<Cost> = []
  /** The resident memory of each process before it had any nodes. */
  readonly #emptyBytes = new Map<Process, number>()

  constructor(context: RunContext, subject: string, cluster: string) {
    this.#context = context
    this.#subject = subject
    this.#cluster = cluster
  }

  /** Waits until processes have loaded, and notes their memory. */
  async load(processes: ReadonlyArray<Process>): Promise<void> {
    for (const each of processes) this.#emptyBytes.set(each, (await ask(each, { order: "usage" })).rssBytes)
  }

  /** Measures a step, and returns whether it finished in time. */
  async step(step: Step): Promise<boolean> {
    const isFinished = await this.#measure(step.name, step.processes, aftermathOf(this.#context.quick), async () => {
      const deadline = now() + limitOf(step.until.size)
      await step.act()
      return settle(step, deadline)
    })
    const missing = isFinished ? sum(await askAll(step.processes, { order: "missingEntries" })) : 0
    if (missing !== 0) this.#context.progress(`  ${missing} entries of the presence are missing after this step`)
    return isFinished
  }

  /** Lets the cluster come to rest, and measures it while nothing happens. */
  async idle(processes: ReadonlyArray<Process>): Promise<void> {
    const { settleMillis, windowMillis } = gcTiming(this.#context.quick)
    await this.#sleep(settleMillis - aftermathOf(this.#context.quick))
    await this.#measure(steps.idle, processes, 0, () => this.#sleep(windowMillis).then(() => true))
  }

  /** Adds the figures of each step, and the totals of the false alarms. */
  addTo(samples: Samples): void {
    const idle = this.#costs.find(({ name }) => name === steps.idle)
    const noteOf = (costs: ReadonlyArray<Cost>): string | undefined =>
      costs.every(({ isFinished }) => isFinished) ? undefined : "not within the time limit, so later steps did not run"
    const add = (
      name: string,
      costs: ReadonlyArray<Cost>,
      figures: Partial<Record<keyof typeof stepUnits, number>>
    ) => {
      const used = costs.flatMap((cost) => cost.used)
      const events = {
        suspected: growthOf(used, "suspected"),
        down: growthOf(used, "down"),
        leaders: growthOf(used, "leaders")
      }
      const all: Readonly<Record<string, number | undefined>> = { ...figures, ...events }
      for (const [key, unit] of Object.entries(stepUnits)) {
        const sample = all[key]
        if (sample !== undefined)
          samples.add(this.#subject, stepLabel(this.#cluster, name), unit, sample, noteOf(costs))
      }
    }
    for (const cost of this.#costs) {
      add(cost.name, [cost], {
        ...this.#figuresOf(cost),
        ...(idle !== undefined && idle !== cost && aboveIdle(cost, idle))
      })
    }
    add(steps.all, this.#costs, {})
  }

  #figuresOf({ seconds, used, wireBytes }: Cost) {
    const rssBytes = sum(used.map(({ after }) => after.rssBytes))
    const emptyBytes = sum(used.map(({ process }) => this.#emptyBytes.get(process) ?? 0))
    return {
      seconds,
      cpu: growthOf(used, "cpuSeconds"),
      ...(wireBytes !== undefined && { wire: wireBytes / 1e6 }),
      memory: rssBytes / 2 ** 20,
      linkEnd: (rssBytes - emptyBytes) / 1_024 / sum(used.map(({ after }) => after.linkEnds))
    }
  }

  async #measure(
    name: string,
    processes: ReadonlyArray<Process>,
    aftermathMillis: number,
    run: () => Promise<boolean>
  ): Promise<boolean> {
    const { cpuProf, progress } = this.#context
    if (cpuProf !== undefined) await askAll(processes, { order: "startProfile" })
    const first = await askAll(processes, { order: "usage" })
    const [startedAt, sentBefore] = [now(), loopbackBytes()]
    const isFinished = await run()
    const seconds = (now() - startedAt) / 1_000
    if (isFinished) await this.#sleep(aftermathMillis)
    const last = await askAll(processes, { order: "usage" })
    const [windowSeconds, sent] = [(now() - startedAt) / 1_000, loopbackBytes()]
    const wireBytes = sent === undefined || sentBefore === undefined ? undefined : sent - sentBefore
    const used = processes.map((process, index) => ({
      process,
      before: first[index] as Usage,
      after: last[index] as Usage
    }))
    this.#costs.push({ name, seconds, isFinished, windowSeconds, wireBytes, used })
    const outcome = `${isFinished ? "" : "not finished after "}${seconds.toFixed(1)} s`
    progress(
      `  ${name}: ${outcome}, CPU ${growthOf(used, "cpuSeconds").toFixed(1)} s, ${growthOf(used, "suspected")} suspected`
    )
    if (cpuProf !== undefined) await saveProfiles(processes, cpuProf, `${this.#subject} ${this.#cluster} ${name}`)
    return isFinished
  }

  #sleep(millis: number): Promise<void> {
    return setTimeout(millis, undefined, { signal: this.#context.signal })
  }
}

/** The cost of a step without what the same processes use in the same time when they are idle. */
const aboveIdle = ({ used, windowSeconds, wireBytes }: Cost, idle: Cost) => {
  const share = windowSeconds / idle.windowSeconds
  const same = idle.used.filter(({ process }) => used.some((one) => one.process === process))
  return {
    cpuAboveIdle: growthOf(used, "cpuSeconds") - share * growthOf(same, "cpuSeconds"),
    ...(wireBytes !== undefined &&
      idle.wireBytes !== undefined && { wireAboveIdle: (wireBytes - share * idle.wireBytes) / 1e6 })
  }
}
