import { testCluster } from "@gc/node/testing"
import { errorMonitor, once } from "node:events"
import { describe, expect, it } from "vitest"

const warningsIn = (lines) => lines.filter((line) => line.includes("unknown event"))
const suggestion = (meant) => [expect.stringContaining(`did you mean "${meant}"?`)]

const withNode = async (use) => {
  const lines = []
  const test = await testCluster(["a"], { log: ({ message }) => lines.push(message) })
  try {
    await test.run((async () => use(test.nodes.a))())
  } finally {
    await test.close()
  }
  return warningsIn(lines)
}

describe.each([
  ["the cluster", "suspected", (cluster) => cluster],
  ["a channel", "message", (cluster) => cluster.channel("x")],
  ["a subscription", "message", (cluster) => cluster.topics("x").subscribe("y")],
  ["a presence", "change", (cluster) => cluster.presence("x")],
  ["a leader", "change", (cluster) => cluster.leader("x")]
])("a listener on %s", (_, event, open) => {
  it.each(["on", "once", "addListener", "prependListener", "prependOnceListener"])(
    "gets one warning from %s if its event doesn't exist",
    async (add) => {
      const lines = await withNode(async (cluster) => {
        const emitter = await open(cluster)
        void once(emitter, event)
        for (const name of [event, errorMonitor, `${event}s`, `${event}s`]) emitter[add](name, () => {})
        expect(emitter.listenerCount(`${event}s`)).toBe(2)
      })
      expect(lines).toEqual(suggestion(event))
    }
  )
})

it("a listener for join is not advised to listen for down", async () => {
  expect(await withNode((cluster) => void cluster.on("join", () => {}))).toEqual([
    expect.not.stringContaining("did you mean")
  ])
})
