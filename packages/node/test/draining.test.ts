import { describe, expect, it } from "vitest"
import { hang, simulate } from "./support/simulated.ts"

const configuration = { drainTimeout: "20s" }

describe("drainTimeout", () => {
  it("lets a call finish during leave() if it takes less than the timeout", async () => {
    const net = await simulate(["a", "b"], { configuration })
    const { a, b } = net.nodes
    b.serve("slow", () => net.advance("19 seconds").then(() => "done"))
    await net.advance("1 second")
    const answer = a.call("slow")
    await net.advance(10)
    await b.leave()
    expect(await answer).toBe("done")
  })

  it.each(["leave", "close"])("stops a call that outlasts the timeout after %s()", async (way) => {
    const net = await simulate(["a", "b"], { configuration })
    const { a, b } = net.nodes
    const server = b.serve("hang", hang)
    await net.advance("1 second")
    const failure = a.call("hang").catch((error: unknown) => error)
    await net.advance(10)
    const before = net.now.getTime()
    await net.run(way === "leave" ? b.leave() : server.close())
    expect(await net.run(failure)).toMatchObject({ code: "stopped", message: expect.stringContaining("drainTimeout") })
    // A simulated shutdown also counts the real time that passes before the virtual clock advances.
    expect([19, 20]).toContain(Math.floor((net.now.getTime() - before) / 1_000))
  })

  it("limits how long leave() takes, even if the caller is frozen", async () => {
    const net = await simulate(["a", "b"], { configuration: { drainTimeout: "2s" } })
    net.nodes.b.serve("hang", hang)
    await net.advance("1 second")
    net.nodes.a.call("hang").catch(() => {})
    await net.advance(10)
    net.freeze("a")
    const before = net.now.getTime()
    await net.nodes.b.leave()
    expect(net.now.getTime() - before).toBeLessThanOrEqual(9_000)
  })

  it("does not delay an idle node", async () => {
    const net = await simulate(["a", "b"], { configuration })
    net.nodes.b.serve("price", () => 3)
    await net.nodes.a.call("price")
    const before = net.now.getTime()
    await net.nodes.b.leave()
    expect(net.now.getTime() - before).toBeLessThan(1_000)
  })
})

describe("a node that is leaving", () => {
  it("refuses calls from other nodes, and sends its own calls to another server if there is one", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    for (const node of [a, b]) node.serve("shared", () => node.self.name)
    b.serve("own", () => "answered")
    b.serve("hang", hang)
    await net.advance("1 second")
    a.call("hang").catch(() => {})
    await net.advance(10)
    const leaving = b.leave()
    const calls = [a.call("own"), b.call("own"), ...Array.from({ length: 10 }, () => b.call("shared"))]
    const [other, own, ...shared] = await net.run(Promise.all(calls.map((call) => call.catch(({ code }) => code))))
    expect([other, own, new Set(shared)]).toEqual(["notServed", "answered", new Set(["node@a"])])
    await leaving
  })

  it("finishes leaving even if its handlers keep making new calls to it", async () => {
    const net = await simulate(["a"], { configuration })
    const { a } = net.nodes
    let count = 0
    const again = (): void => void a.call("again").catch(() => {})
    a.serve("again", async () => {
      count++
      await net.advance("500 millis")
      again()
      await net.advance("500 millis")
    })
    again()
    await net.advance(10)
    const before = net.now.getTime()
    await a.leave()
    expect(count).toBe(2)
    expect(net.now.getTime() - before).toBeLessThan(3_000)
  })
})
