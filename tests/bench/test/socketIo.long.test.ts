import { describe, expect, it } from "vitest"
import { broadcastUnits } from "../src/labels.ts"
import { socketIo } from "../src/socketIo/socketIo.ts"

describe("the benchmark's section about socket.io", () => {
  it("measures broadcasts and fetchSockets between three servers", async () => {
    const { signal } = new AbortController()
    const context = { published: false, subjects: ["gc-adapter"], quick: true, rounds: 1, progress: () => {}, signal }
    const { measurements } = await socketIo(context)
    expect(measurements.map(({ unit }) => unit)).toStrictEqual([
      ...Object.values(broadcastUnits),
      broadcastUnits.servers
    ])
    expect(measurements.filter(({ samples }) => !samples.every((sample) => sample > 0))).toStrictEqual([])
  })
})
