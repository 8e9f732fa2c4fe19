import { describe, expect, it } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

const large = 2_000_000

/**
 * Starts two nodes with different values of `maxMessageSize`. `low` closes any link on which it
 * receives a large message.
 */
const joinUnequal = async () => {
  const low = await joinTest({ ...settings("low"), maxMessageSize: 100_000 })
  const high = await joinTest(settings("high", [low]))
  await Promise.all([low, high].map((node) => node.awaitMembers(2)))
  low.serve("length", (text: string) => text.length)
  high.serve("text", (length: number) => "x".repeat(length))
  return { high, low }
}

describe("between nodes with different values of maxMessageSize", () => {
  it("a call fails with notSent if its request is too large for the server and keeps breaking the link", async () => {
    const { high } = await joinUnequal()
    const error = await failureOf(high.call("length", "x".repeat(large), { timeout: "90 seconds" }))
    expect(error).toMatchObject({ code: "notSent", mayHaveRun: false })
  })

  it("a call fails if its answer is too large for the caller, and later calls are answered", async () => {
    const { low } = await joinUnequal()
    expect(await failureOf(low.call("text", large))).toMatchObject({ mayHaveRun: true })
    await expect.poll(() => low.call("text", 1), { timeout: 60_000 }).toBe("x")
  })
})
