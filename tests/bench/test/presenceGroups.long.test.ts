import { sized } from "@gc/harness/size"
import { expect, it } from "vitest"
import { measureGroups } from "../src/presenceGroups.ts"

it("the benchmark of groups tells every stream of its tenant, in each way and through both APIs", async () => {
  const { signal } = new AbortController()
  const context = { published: false, quick: true, rounds: 1, progress: () => {}, signal }
  const { measurements, ratios } = await measureGroups(context, 20, ...sized([], [40]))
  expect([measurements.length, ratios.length]).toEqual(sized([8, 4], [14, 8]))
  expect(measurements.filter(({ samples }) => !samples.every((sample) => sample > 0))).toStrictEqual([])
})
