import type { StandardSchema } from "@gc/node"
import { describe, expect, it } from "vitest"
import { joinPair } from "./support/nodes.ts"

const typed = "ada\u001b[31m\ngc: error: a second line"

/** Rejects every value, and quotes it. */
const schema: StandardSchema<never> = {
  "~standard": { version: 1, vendor: "test", validate: (value) => ({ issues: [{ message: `got ${String(value)}` }] }) }
}

describe("text that a user has typed", () => {
  it("stays on its line in the warnings of presences and channels", async () => {
    const { a, b } = await joinPair()
    b.presence("online", { schema })
    b.channel("news", { schema }).on("message", () => {})
    a.presence("online").publish(typed, typed)
    await a.channel("news").broadcast(typed)
    const warnings = () => b.warnings.filter((line) => line.includes("a second line"))
    await expect.poll(warnings, { timeout: 20_000 }).toHaveLength(2)
    for (const line of warnings()) expect(line).not.toMatch(/\p{Cc}/u)
  })

  it("can't pass for a line of the log in the error of a scheduled run", async () => {
    const { a } = await joinPair()
    const options = { cron: "* * * * * *", settle: 10, lastRun: () => Date.now() - 2_000 }
    a.schedule("report", options, () => Promise.reject(new Error(typed)))
    const failure = () => a.warnings.find((line) => line.includes("a second line"))
    await expect.poll(failure, { timeout: 20_000 }).toBeDefined()
    expect(failure()).toContain("ada\\u001b[31m\n  gc: error")
  })
})
