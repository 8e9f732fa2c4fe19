import { randomUUID } from "node:crypto"
import { describe, expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

describe("the capacity for presences", () => {
  it("lets a node open between 100 and 150 presences", async () => {
    const { a } = (await simulate(["a"])).nodes
    let opened = 0
    await expect(async () => {
      for (; opened < 1_000; opened++) await a.presence(`presence-${opened}`)
    }).rejects.toThrow("no room left")
    expect(opened).toBeGreaterThanOrEqual(100)
    expect(opened).toBeLessThan(150)
  })

  it("lets a node publish 100,000 users with 100 bytes each, and another node read them", async () => {
    const net = await simulate(["a", "b"])
    const online = await net.nodes.a.presence("online")
    const value = "x".repeat(100)
    for (let user = 0; user < 100_000; user++) online.publish(randomUUID(), value)
    await net.advance("1 second")
    expect((await net.run(net.nodes.b.presence("online"))).entries.length).toBe(100_000)
  })
})
