import { describe, expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

describe("the capacity for presences", () => {
  it("lets a node open between 100 and 150 presences", async () => {
    const { a } = await (await simulate(["a"])).nodes
    let opened = 0
    await expect(async () => {
      for (; opened < 1_000; opened++) await a.presence(`presence-${opened}`)
    }).rejects.toThrow("no room left")
    expect(opened).toBeGreaterThanOrEqual(100)
    expect(opened).toBeLessThan(150)
  })

  it("lets a node publish 25,000 short entries in one presence", async () => {
    const online = await (await simulate(["a"])).nodes.a.presence("online")
    for (let user = 0; user < 25_000; user++) online.publish(`user-${user}`, { status: "available" })
    expect(online.entries).toHaveLength(25_000)
  })
})
