import type { Cluster } from "@gc/node"
import { describe, expect, it } from "vitest"
import { hang, simulate } from "./support/simulated.ts"

const start = async () => {
  const net = await simulate(["web", "bank"])
  const { bank, web } = net.nodes
  /** Makes the caller leave, and returns how many whole seconds that has taken. */
  const leave = async (): Promise<number> => {
    const since = net.now.getTime()
    await web.leave()
    return Math.round((net.now.getTime() - since) / 1_000)
  }
  return { net, bank, web, leave }
}

const outcomeOf = (call: Promise<unknown>): Promise<unknown> => call.catch(({ code }: { code: string }) => code)

describe("a leaving node", () => {
  it("waits for its own call, whose handler isn't cancelled", async () => {
    const { bank, net, web } = await start()
    let finish = (): void => {}
    bank.serve("transfer", async (_, { signal }) => {
      await new Promise<void>((resolve) => (finish = resolve))
      return signal.aborted ? "cancelled" : "ok"
    })
    const outcome = outcomeOf(web.call("transfer"))
    await net.advance(100)
    web.on("leaving", () => void net.advance(1_000).then(finish))
    await web.leave()
    expect(await outcome).toBe("ok")
  })

  it("gives up on its own call after drainTimeout", async () => {
    const { bank, leave, net, web } = await start()
    bank.serve("transfer", hang)
    const outcome = outcomeOf(web.call("transfer"))
    await net.advance(100)
    expect([await leave(), await outcome]).toEqual([3, "left"])
  })

  it.each<[string, (web: Cluster) => Promise<unknown>]>([
    ["a stream that has begun", (web) => web.stream("feed").next()],
    ["a call that nobody serves", (web) => web.call("nothing")],
    ["a call that has timed out", (web) => web.call("slow", null, { timeout: 200 })]
  ])("doesn't wait for %s", async (_, begin) => {
    const { bank, leave, net, web } = await start()
    bank.serve("slow", hang)
    bank.serve("feed", async function* () {
      yield 1
      await hang()
    })
    void outcomeOf(begin(web))
    await net.advance(100)
    expect(await leave()).toBe(0)
  })

  it("isn't held up by a loop of calls", async () => {
    const { bank, net, web } = await start()
    let calls = 0
    let leaving: Promise<void> | undefined
    bank.serve("ping", () => void (++calls === 10 && (leaving = web.leave())))
    const loop = async (): Promise<unknown> => {
      while (calls < 1_000) await web.call("ping")
      return "endless"
    }
    expect(await net.run(outcomeOf(loop()))).toMatch(/^(left|notSent)$/)
    await leaving
  })
})
