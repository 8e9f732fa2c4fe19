import { describe, expect, it } from "vitest"
import { largeLabel, oneOfLabel, stepLabel, steps, stepUnits } from "../src/labels.ts"
import { large, largeOne } from "../src/large/large.ts"
import type { RunContext, Section } from "../src/section.ts"

const context: RunContext = {
  published: false,
  nodes: [5],
  quick: true,
  rounds: 1,
  progress: () => {},
  signal: new AbortController().signal
}

/** The sample of each step that has this unit. */
const column = ({ measurements }: Section, unit: string): Record<string, number | undefined> =>
  Object.fromEntries(measurements.filter((one) => one.unit === unit).map(({ samples, what }) => [what, samples[0]]))

const expectSteps = (section: Section, cluster: string, names: ReadonlyArray<string>): void => {
  const labels = names.map((name) => stepLabel(cluster, name))
  expect(
    section.measurements.filter(({ note, samples }) => note !== undefined || !samples.every(Number.isFinite))
  ).toStrictEqual([])
  for (const unit of [stepUnits.seconds, stepUnits.cpu, stepUnits.memory]) {
    const measured = Object.entries(column(section, unit)).filter(([, sample = 0]) => sample > 0)
    expect(measured.map(([label]) => label)).toStrictEqual(labels)
  }
  const busy = labels.filter((label) => label !== stepLabel(cluster, steps.idle))
  expect(Object.keys(column(section, stepUnits.cpuAboveIdle))).toStrictEqual(busy)
  // The nodes that the benchmark kills must not count.
  expect(column(section, stepUnits.down)[stepLabel(cluster, steps.all)]).toBe(0)
}

describe("the benchmark's sections about large clusters", () => {
  it("measure a cluster that forms, elects a leader, grows and shrinks", async () => {
    const section = await large(context)
    expectSteps(section, largeLabel(5), [steps.form, steps.open, steps.idle, steps.join, steps.kill])
    expect(column(section, stepUnits.leaders)[stepLabel(largeLabel(5), steps.open)]).toBeGreaterThanOrEqual(1)
  })

  it("measure one process while its peers restart and die", async () => {
    expectSteps(await largeOne(context), oneOfLabel(5), [steps.joinAll, steps.idle, steps.restart, steps.kill])
  })
})
