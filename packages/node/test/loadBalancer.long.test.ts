import { startRoundRobin } from "@gc/harness/roundRobin"
import { describe, expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

describe("nodes that join together through a load balancer", () => {
  it.each(["tcp", "ws"] as const)(
    "form one cluster, and each warn about the load balancer at most once (%s)",
    async (transport) => {
      const balancer = await startRoundRobin()
      onTestFinished(balancer.close)
      const seed = transport === "tcp" ? `tcp://127.0.0.1:${balancer.port}` : `wss://127.0.0.1:${balancer.port}/gc`
      const nodes = await Promise.all(
        ["a", "b", "c", "d"].map((name) =>
          joinTest(
            {
              ...settings(name),
              transport: { [transport]: { host: "127.0.0.1", port: 0 } },
              discovery: { static: { nodes: [seed] } },
              reconnect: { initial: "50 millis", max: "300 millis" }
            },
            { settle: 0 }
          )
        )
      )
      balancer.forwardTo(nodes.map(({ self }) => Number(new URL(self.addresses[0]!).port)))
      await Promise.all(nodes.map((node) => node.awaitMembers(4, { timeout: "20 seconds" })))
      const counts = () => nodes.map(({ warnings }) => warnings.filter((line) => line.includes("load balancer")).length)
      await expect.poll(counts, { timeout: 20_000 }).toContain(1)
      await expect.poll(balancer.connections, { timeout: 20_000 }).toBeGreaterThanOrEqual(8 * nodes.length)
      expect(Math.max(...counts())).toBe(1)
      for (const line of nodes.flatMap(({ warnings }) => warnings)) expect(line).toContain(`address=${seed}`)
    }
  )
})
