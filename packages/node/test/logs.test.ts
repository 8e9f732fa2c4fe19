import type { LogRecord, StandardSchema } from "@gc/node"
import { describe, expect, it } from "vitest"
import { joinPair } from "./support/nodes.ts"
import { simulate } from "./support/simulated.ts"

const typed = "ada\u001b[31m\ngc: error: a second line"

/** Rejects every value, and quotes it. */
const schema: StandardSchema<never> = {
  "~standard": { version: 1, vendor: "test", validate: (value) => ({ issues: [{ message: `got ${String(value)}` }] }) }
}

describe("text that a user has typed", () => {
  it("stays on its line in the warnings of presences and channels", async () => {
    const { a, b } = await joinPair()
    await b.presence("online", { schema })
    b.channel("news", { schema }).on("message", () => {})
    ;(await a.presence("online")).publish(typed, typed)
    await a.channel("news").broadcast(typed)
    const warnings = () => b.warnings.filter((line) => line.includes("a second line"))
    await expect.poll(warnings, { timeout: 20_000 }).toHaveLength(2)
    for (const line of warnings()) expect(line).not.toMatch(/\p{Cc}/u)
  })

  it("can't forge a log line through the error of a scheduled run", async () => {
    const { a } = await joinPair()
    const options = { cron: "* * * * * *", settle: 10, lastRun: () => Date.now() - 2_000 }
    a.schedule("report", options, () => Promise.reject(new Error(typed)))
    const failure = () => a.warnings.find((line) => line.includes("a second line"))
    await expect.poll(failure, { timeout: 20_000 }).toBeDefined()
    expect(failure()).toContain("ada\\u001b[31m\n  gc: error")
  })
})

describe("the fields of a log line", () => {
  it("name the cluster and the node for a failed run and a skipped message", async () => {
    const records: Array<LogRecord> = []
    const net = await simulate(["a", "b"], { log: (record) => void records.push(record) })
    const { a, b } = net.nodes
    a.schedule("report", { cron: "* * * * * *", settle: 0 }, () => Promise.reject(new Error("no paper")))
    a.channel("news", { schema }).on("message", () => {})
    await b.channel("news").send(a.self.name, 1)
    await net.advance("2 seconds")
    for (const part of ["report", "news"]) {
      const record = records.find(({ message }) => message.includes(part))
      expect(record?.fields).toMatchObject({ cluster: expect.any(String), node: a.self.name })
    }
  })
})
