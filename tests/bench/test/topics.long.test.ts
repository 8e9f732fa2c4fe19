import { describe, expect, it } from "vitest"
import { topicLabels, topicUnits } from "../src/labels.ts"
import { topics } from "../src/topics/topics.ts"

describe("the section about topics", () => {
  it("measures the messages and calls of gc and of bare TLS", { timeout: 180_000 }, async () => {
    const { signal } = new AbortController()
    const publishers = ["gc-topics", "gc-topics-effect", "gc-channel", "bare-tls"]
    const subjects = [...publishers, "gc-call"]
    const { measurements } = await topics({
      published: false,
      subjects,
      quick: true,
      rounds: 1,
      progress: () => {},
      signal
    })
    const measured = (what: string, unit: string) =>
      measurements.filter((one) => one.what === what && one.unit === unit).map(({ contestant }) => contestant)
    expect(measured(topicLabels.burst, topicUnits.rate)).toStrictEqual(publishers)
    expect(measured(topicLabels.turns, topicUnits.cpu)).toStrictEqual(publishers)
    expect(measured(topicLabels.trickle, topicUnits.p50)).toStrictEqual(publishers)
    expect(measured(topicLabels.calls, topicUnits.rate)).toStrictEqual(["gc-call", "bare-tls"])
    expect(measured(topicLabels.call, topicUnits.p50)).toStrictEqual(["gc-call", "bare-tls"])
    expect(measurements.filter(({ samples }) => !samples.every((sample) => sample > 0))).toStrictEqual([])
  })
})
