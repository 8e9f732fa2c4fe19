import { readFileSync } from "node:fs"
import * as current from "@gc/core/protocol"
import { describe, expect, it } from "vitest"
import { generate, hasFault, upTo } from "../src/worlds/plan.ts"
import { play } from "../src/worlds/play.ts"
import { limits } from "../src/worlds/promise.ts"

describe("the manual's promise that a cluster heals after faults", () => {
  // The quick tests also run in a clone without the history, which holds the code of the last release.
  const plans = upTo(12)
    .map((index) => generate(index + 1, 6))
    .filter((plan) => !hasFault(plan, "released"))

  it.each(plans)("holds in the random scenario of seed $seed, with up to six nodes", (plan) => {
    expect(play({ current, released: current }, plan).breaches).toEqual([])
  })

  it.each(Object.entries(limits))("includes the wording of the simulator's limit '%s'", (_, words) => {
    const manual = ["reference/membership.md", "internals/protocol.md"]
      .map((page) => readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8"))
      .join("\n")
    expect(manual.replaceAll(/\s+/g, " ")).toContain(words)
  })
})
