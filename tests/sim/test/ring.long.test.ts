import * as protocol from "@gc/core/protocol"
import { expect, it } from "vitest"
import { summarize } from "../src/report.ts"
import { runScenario } from "../src/run.ts"
import { scenarioOf } from "../src/scenarios/index.ts"

// From 17 nodes on, only four nodes watch each member, and the bounds for dead links are different.
it.each(["gone-lan", "gone-quick", "pauses-lan", "watchers", "pair", "one-way"])(
  "the simulated scenario %s passes its checks and meets its targets with 20 nodes",
  (name) => {
    const scenario = scenarioOf(name)
    const { failed, figures } = summarize(scenario, 20, [runScenario(protocol, scenario, 20, 1)])
    expect([...failed, ...figures.filter(({ met }) => !met)]).toEqual([])
  }
)
