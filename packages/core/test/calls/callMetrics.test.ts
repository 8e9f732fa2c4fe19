import * as Context from "effect/Context"
import { expect, it } from "vitest"
import { CallMetrics } from "../../src/calls/internal/callMetrics.ts"
import type { FeatureNode } from "../../src/cluster/internal/extension/privateParts.ts"

it.each([
  ["rpc.rooms", "Info"],
  ["rpc.effect-cluster", "Debug"]
])("failed calls to %s are logged at the level %s", (name, expected) => {
  const levels: Array<string> = []
  const log = (level: string) => levels.push(level)
  const metrics = new CallMetrics(
    { context: Context.empty(), tools: { addRows: () => {} }, log } as unknown as FeatureNode,
    () => true
  )
  Object.assign(metrics.tallyOf(name), { answered: 1, failed: 1, cancelled: 1, unserved: 1 })
  metrics.report()
  expect(levels).toEqual([expected, expected, expected])
})
