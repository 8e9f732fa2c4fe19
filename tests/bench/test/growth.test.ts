import { describe, expect, it } from "vitest"
import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { effectModules } from "../src/cluster/modules.ts"
import { aloneNodes, nodesPerProcess } from "../src/cluster/idle.ts"
import { limitRemark, Samples } from "../src/samples.ts"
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

describe("effectModules", () => {
  it("follows the files of gc, and ignores types and dynamic imports", () => {
    const folder = mkdtempSync(join(tmpdir(), "gc-bench-"))
    try {
      mkdirSync(join(folder, "node_modules/@gc/other"), { recursive: true })
      const files = {
        "package.json": "{}",
        "node_modules/@gc/other/package.json": JSON.stringify({ name: "@gc/other", exports: "./index.js" }),
        "node_modules/@gc/other/index.js": `import "effect/Layer"\nexport * from "./a.js"\n`,
        "node_modules/@gc/other/a.js": [
          "/**",
          ` * import * as Config from "effect/Config"`,
          " */",
          `import type { Scope } from "effect/Scope"`,
          `import {`,
          `  hole,`,
          `  flow as f`,
          `} from "effect/Function"`,
          `import * as Own from "./index.js"`,
          `import { thing } from "other"`,
          `const later = () => import("effect/Stream")`,
          `export { x } from "effect/Array"`
        ].join("\n")
      }
      for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
      expect(effectModules(["@gc/other"], folder)).toStrictEqual(["effect/Array", "effect/Function", "effect/Layer"])
    } finally {
      rmSync(folder, { recursive: true })
    }
  })
})

describe("the benchmark's samples", () => {
  it("are grouped by subject, label and unit, and a timeout is recorded as its limit with a note", () => {
    const samples = new Samples("formation")
    samples.addTime("gc", "3 processes", "ms", 12, 1_000)
    samples.addTime("gc", "3 processes", "ms", undefined, 1_000)
    samples.add("gc", "3 processes", "MiB", 7)
    samples.addTime("raw-mesh", "3 processes", "ms", 4, 1_000)
    const note = "not within 1 s: the limit stands for it"
    const common = { section: "formation", what: "3 processes" }
    expect(samples.measurements).toStrictEqual([
      { ...common, contestant: "gc", unit: "ms", samples: [12, 1_000], note },
      { ...common, contestant: "gc", unit: "MiB", samples: [7] },
      { ...common, contestant: "raw-mesh", unit: "ms", samples: [4] }
    ])
    const of = (subject: string) => samples.of(subject, "3 processes", "ms")
    expect([limitRemark(of("gc"), of("raw-mesh")), limitRemark(of("raw-mesh"))]).toStrictEqual([
      "; a limit stands for what took longer",
      ""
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
