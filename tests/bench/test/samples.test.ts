import { describe, expect, it } from "vitest"
import { aloneNodes, nodesPerProcess } from "../src/cluster/idle.ts"
import { Samples } from "../src/samples.ts"
import { roundsOf, schedule } from "../src/rounds.ts"

describe("nodesPerProcess", () => {
  it("gives each measured node its own process, and puts at most 14 of the others into one", () => {
    for (const size of [3, 10, 25, 50, 100]) {
      const nodes = nodesPerProcess(size)
      expect(nodes.slice(0, aloneNodes)).toStrictEqual([1, 1, 1])
      expect(nodes.reduce((sum, each) => sum + each, 0)).toBe(size)
      expect(Math.max(...nodes)).toBeLessThanOrEqual(14)
    }
    expect(nodesPerProcess(100)).toHaveLength(10)
  })
})

describe("the benchmark's samples", () => {
  it("are grouped by subject, label and unit, and keep their notes", () => {
    const samples = new Samples("idle")
    samples.add("gc", "3 processes", "ms", 12)
    samples.add("gc", "3 processes", "ms", 1_000, "disturbed")
    samples.add("gc", "3 processes", "MiB", 7)
    samples.add("raw-mesh", "3 processes", "ms", 4)
    const common = { section: "idle", what: "3 processes" }
    expect(samples.measurements).toStrictEqual([
      { ...common, contestant: "gc", unit: "ms", samples: [12, 1_000], note: "disturbed" },
      { ...common, contestant: "gc", unit: "MiB", samples: [7] },
      { ...common, contestant: "raw-mesh", unit: "ms", samples: [4] }
    ])
  })

  it("are taken in proportionally fewer rounds in slow sections", () => {
    const signal = new AbortController().signal
    const context = { published: false, progress: () => {}, signal }
    const rounds = (rounds: number, quick: boolean) =>
      [0, 1, 2, 3].map((ofDefault) => roundsOf({ ...context, rounds, quick }, ofDefault))
    expect([rounds(3, false), rounds(6, false), rounds(1, false), rounds(3, true)]).toStrictEqual([
      [0, 1, 2, 3],
      [0, 2, 4, 6],
      [0, 1, 1, 1],
      [0, 1, 1, 1]
    ])
  })

  it("are taken in turn, in reverse order every second round", () => {
    expect(schedule(["a", "b"], (one) => (one === "a" ? 3 : 2))).toStrictEqual([
      [1, "a"],
      [1, "b"],
      [2, "b"],
      [2, "a"],
      [3, "a"]
    ])
  })
})
