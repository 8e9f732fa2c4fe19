/** Measures what the schema of an answer adds to the CPU time of a call, in both APIs. */
import type { Measurement, RunSection } from "../section.ts"
import { measureCosts } from "./costs.ts"
import { planOf } from "./plans.ts"

const name = "typed-calls"

const turns = { warmUp: 2, measured: 15 }

const plans = {
  "@gc/node": planOf("nodeTypedCosts", ["untyped", "listed", "stripped", "renamed"], turns),
  "gc with Effect": planOf("typedCosts", ["listed", "stripped", "renamed"], turns)
}

export const typedCalls: RunSection = async (context) => {
  const measurements: Array<Measurement> = []
  for (const [subject, plan] of Object.entries(plans)) {
    const samples = await measureCosts({ ...context, subjects: [subject] }, name, plan, [{ name: subject }])
    measurements.push(...samples.measurements)
  }
  return { name, measurements, ratios: [] }
}
