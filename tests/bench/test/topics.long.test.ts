import { sized } from "@gc/harness/size"
import { describe, expect, it } from "vitest"
import { fanOutUnits, topicLabels, topicUnits } from "../src/labels.ts"
import { allPublish, fanOut, rareTopics } from "../src/topics/fanOut.ts"
import { loneMessage } from "../src/topics/loneMessage.ts"
import { questions } from "../src/topics/questions.ts"
import { topics } from "../src/topics/topics.ts"

describe("the benchmark's section about topics", () => {
  it("measures the messages and calls of gc and of bare TLS", async () => {
    const { signal } = new AbortController()
    const publishers = sized(
      ["gc-topics", "bare-tls"],
      ["gc-topics", "gc-topics-effect", "gc-channel", "gc-channel-effect", "bare-tls"]
    )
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

describe("the benchmark's section about a lone message", () => {
  it("says that it needs another build", async ({ signal }) => {
    const lines: Array<string> = []
    const progress = (line: string) => void lines.push(line)
    const { measurements } = await loneMessage({ published: false, quick: true, rounds: 1, progress, signal })
    expect([measurements, lines]).toStrictEqual([[], [expect.stringContaining("needs --against")]])
  })
})

describe("the benchmark's sections about fan-out", () => {
  it.for([
    { run: fanOut, what: "2 nodes, 200 a second" },
    { run: allPublish, what: "2 nodes that all publish, 200 a second" },
    { run: rareTopics, what: "2 nodes, rarely used topics, 200 a second" }
  ])("measure the delay with $what", { timeout: 120_000 }, async ({ run, what }, { signal }) => {
    const context = { published: false, quick: true, rounds: 1, progress: () => {}, signal }
    const { measurements } = await run({ ...context, subjects: ["gc-topics", "bare-tls"], nodes: [2], rates: [200] })
    expect(measurements).toContainEqual(expect.objectContaining({ what, unit: fanOutUnits.p50 }))
    expect(measurements.filter(({ samples }) => !samples.every((sample) => sample > 0))).toStrictEqual([])
  })
})

describe("the benchmark's section about rarely used topics", () => {
  it("counts few writes for a message among nodes that share processes", { timeout: 120_000 }, async ({ signal }) => {
    const context = { published: false, quick: true, rounds: 1, progress: () => {}, signal }
    const { measurements } = await rareTopics({
      ...context,
      subjects: ["gc-topics"],
      nodes: [11],
      rates: [500]
    })
    const writes = measurements.find(({ unit }) => unit === fanOutUnits.writes)?.samples[0]
    expect(writes).toBeGreaterThan(0)
    expect(writes).toBeLessThan(7)
  })
})

describe("the benchmark's section about questions", () => {
  it("measures them among nodes that all publish", { timeout: 120_000 }, async ({ signal }) => {
    const context = { published: false, quick: true, rounds: 1, progress: () => {}, signal }
    const { measurements } = await questions({ ...context, subjects: ["gc-topics"], nodes: [2] })
    expect(new Set(measurements.map(({ what }) => what))).toStrictEqual(
      new Set(["questions and answers among 2 nodes"])
    )
    expect(measurements.filter(({ samples }) => !samples.every((sample) => sample > 0))).toStrictEqual([])
  })
})
