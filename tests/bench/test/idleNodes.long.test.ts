import { eventually } from "@gc/harness/until"
import { describe, expect, it } from "vitest"
import { idleNodes } from "../src/idleNodes.ts"
import type { RunContext, Section } from "../src/section.ts"

/** The sources of gc, without the rivals. */
const context: RunContext = {
  published: false,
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

describe("the benchmark's section about idle nodes", () => {
  it("measures idle nodes of @gc/node and of a bare mesh", async () => {
    const section = await idleNodes({ ...context, subjects: ["gc-node", "raw-mesh"] })
    expect(labelsOf(section).toSorted()).toStrictEqual([
      "an idle node of 2: gc-node, % of a core, idle",
      "an idle node of 2: gc-node, MiB (RSS), idle",
      "an idle node of 2: raw-mesh, % of a core, idle",
      "an idle node of 2: raw-mesh, MiB (RSS), idle"
    ])
    expect(invalid(section)).toStrictEqual([])
  })

  it("ends all processes when the run is aborted", async () => {
    const abort = new AbortController()
    const lines: Array<string> = []
    const children = () => process.getActiveResourcesInfo().filter((name) => name === "ProcessWrap").length
    await eventually(() => children() === 0)
    const run = idleNodes({
      ...context,
      subjects: ["gc-node"],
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
