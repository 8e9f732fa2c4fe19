import { type Configuration, join } from "@gc/node"
import { describe, expect, it, onTestFinished, vi } from "vitest"
import { failureOf, joinTest, settings } from "./support/nodes.ts"

describe("the spelling of configuration values", () => {
  it("accepts a number or a boolean that is written as a string", async () => {
    const quoted = {
      transport: { tcp: { host: "127.0.0.1", port: "0" } },
      maxMessageSize: "2048",
      peerExchange: "FALSE"
    }
    const a = await joinTest({ ...settings("a"), ...quoted } as unknown as Configuration)
    a.serve("echo", (text) => text)
    expect((await failureOf(a.call("echo", "x".repeat(3_000)))).message).toContain("2048")
  })

  it("accepts a boolean in capitals in an environment variable", async () => {
    vi.stubEnv("GC_PEER_EXCHANGE", "TRUE")
    onTestFinished(() => void vi.unstubAllEnvs())
    expect((await joinTest(settings("a"), { environment: true })).members).toHaveLength(1)
  })

  it("rejects a quoted number that is out of range", async () => {
    const configuration = { ...settings("a"), transport: { tcp: { port: "70000" } } } as unknown as Configuration
    const { message } = await failureOf(join(configuration, { environment: false }))
    expect(message).toContain("is 70000: expected an integer from 0 to 65535")
  })

  it('accepts short durations such as "1m 30s", and rejects a timeout of 0 with the reason', async () => {
    const a = await joinTest({ ...settings("a"), refreshInterval: "1m 30s", drainTimeout: "5s" })
    expect((await failureOf(a.call("x", 1, { timeout: "20ms" }))).message).toContain("timed out: 20 ms")
    expect((await failureOf(a.call("x", 1, { timeout: 0 }))).message).toContain("it must be longer than 0")
  })
})
