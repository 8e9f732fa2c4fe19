import { eventually } from "@gc/harness/until"
import { describe, expect, it } from "vitest"
import { detection } from "../src/detection.ts"
import { formation } from "../src/formation.ts"
import { growth } from "../src/growth.ts"
import { idleNodes } from "../src/idleNodes.ts"
import { imports } from "../src/imports.ts"
import type { RunContext, Section } from "../src/section.ts"
import { nodesLabel, units } from "../src/labels.ts"

/** The sources of gc, without the rivals. */
const context: RunContext = {
  published: false,
  subjects: ["raw-mesh", "gc"],
  quick: true,
  rounds: 1,
  progress: () => {},
  signal: new AbortController().signal
}

/** The labels of all measurements. */
const labelsOf = ({ measurements }: Section) =>
  measurements.map(({ contestant: subject, unit, what }) => `${what}: ${subject}, ${unit}`)

const invalid = ({ measurements }: Section) =>
  measurements.filter(({ note, samples }) => note !== undefined || samples.some((sample) => !(sample > 0)))

describe("the benchmark's sections about clusters", () => {
  it("measure how long a cluster takes to form", async () => {
    const section = await formation(context)
    expect(invalid(section)).toStrictEqual([])
    expect(labelsOf(section)).toStrictEqual([
      "3 processes, until each sees all: raw-mesh, ms from the start order",
      "3 processes, until each sees all: raw-mesh, ms from the first spawn",
      "3 processes, until each sees all: raw-mesh, s of CPU until then",
      "3 processes, until each sees all: gc, ms from the start order",
      "3 processes, until each sees all: gc, ms from the first spawn",
      "3 processes, until each sees all: gc, s of CPU until then"
    ])
  })

  it("measure how fast others see a node join, leave and die", async () => {
    const section = await detection(context)
    expect(invalid(section)).toStrictEqual([])
    for (const subject of ["raw-mesh", "gc"]) {
      const own = section.measurements.filter((one) => one.contestant === subject)
      expect(own.map(({ samples, what }) => [what.split(",", 1)[0], samples.length])).toStrictEqual([
        ["10 processes", 1],
        ["SIGKILL of one of 10", 1],
        ["one joins 9", 1],
        ["one of 10 leaves", 1]
      ])
    }
  })

  it("measure the formation, idle nodes and broadcasts of a growing cluster", async () => {
    const section = await growth(context)
    const memory = (what: string) =>
      section.measurements.find((one) => one.what === what && one.unit === units.memory)?.samples[0]
    expect(memory("no node")).toBeGreaterThan(20)
    expect(memory(nodesLabel(10))).toBeGreaterThan(20)
    const own = section.measurements.filter(({ contestant: subject }) => subject === "gc")
    const { beyondEffect, broadcasts, cpu, failedDials, formation, memory: resident, suspected, work } = units
    const all = [formation, work, failedDials, suspected, cpu, resident, beyondEffect, broadcasts]
    expect(own.map(({ unit }) => unit)).toStrictEqual(all)
    // The cluster has formed, so some dials have succeeded. Without counted dials, the share would be NaN.
    expect(own.find(({ unit }) => unit === failedDials)?.samples[0]).toBeLessThan(100)
    const mayBeZero = new Set<string>([cpu, beyondEffect, failedDials, suspected])
    expect(invalid({ ...section, measurements: own.filter(({ unit }) => !mayBeZero.has(unit)) })).toStrictEqual([])
  })

  it("measure idle nodes of @gc/node and of a bare mesh", async () => {
    const section = await idleNodes({ ...context, subjects: ["gc-node", "raw-mesh"] })
    expect(labelsOf(section).toSorted()).toStrictEqual([
      "an idle node of 2: gc-node, % of a core, idle",
      "an idle node of 2: gc-node, MiB (RSS), idle",
      "an idle node of 2: raw-mesh, % of a core, idle",
      "an idle node of 2: raw-mesh, MiB (RSS), idle"
    ])
    expect(invalid(section)).toStrictEqual([])
  })

  it("end all processes when the run is aborted", async () => {
    const abort = new AbortController()
    const lines: Array<string> = []
    const children = () => process.getActiveResourcesInfo().filter((name) => name === "ProcessWrap").length
    await eventually(() => children() === 0)
    const run = formation({
      ...context,
      subjects: ["gc"],
      rounds: 50,
      progress: (line) => void lines.push(line),
      signal: abort.signal
    })
    await eventually(() => children() > 0)
    const begun = lines.length
    abort.abort(new Error("enough"))
    await expect(run).rejects.toThrow("enough")
    expect(lines).toHaveLength(begun)
    await eventually(() => children() === 0)
  })
})

describe("the benchmark's section about imports", () => {
  it("measures gc, and the modules of Effect that it uses", async () => {
    const section = await imports(context)
    expect(invalid(section)).toStrictEqual([])
    expect(section.measurements.map(({ samples }) => samples.length)).toStrictEqual([5, 5])
    expect(section.ratios[0]?.of).toBe("@gc/core")
  })
})
