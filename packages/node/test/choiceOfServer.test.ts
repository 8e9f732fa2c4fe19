import type { Cluster } from "@gc/node"
import { describe, expect, it } from "vitest"
import { hang, simulate } from "./support/simulated.ts"

const servers = ["a", "b", "c"] as const

const keys = Array.from({ length: 24 }, (_, index) => `room:${index}`)

const start = async () => {
  const net = await simulate([...servers, "caller"])
  const handles = servers.map((host) => net.nodes[host].serve("who", (isHung) => (isHung === true ? hang() : host)))
  await net.advance("1 second")
  return { net, handles, caller: net.nodes.caller }
}

const ownersFor = async (caller: Cluster): Promise<string> =>
  (await Promise.all(keys.map((key) => caller.call("who", null, { key })))).join("")

describe("a call with a key", () => {
  /** The tests of the protocol and of `@gc/rpc` expect the same servers. */
  const owners = "bbaabbacacababacaccaaacc"
  const ofB = keys[owners.indexOf("b")] as string

  it("goes to the same server from every caller, and only the keys of a closed server move", async () => {
    const { caller, handles, net } = await start()
    expect([await ownersFor(caller), await ownersFor(net.nodes.a)]).toEqual([owners, owners])
    await handles[1]?.close()
    expect(await ownersFor(caller)).toMatch(new RegExp(`^${owners.replaceAll("b", "[ac]")}$`))
  })

  it("keeps going to a frozen server until that is down, and goes there again once it is back", async () => {
    const { caller, net } = await start()
    net.freeze("b")
    await net.advance("4 seconds")
    expect(caller.members.find(({ name }) => name === "node@b")?.state).toBe("suspect")
    const calls = [false, true].map((repeatable) => caller.call("who", null, { key: ofB, repeatable }))
    expect(await net.run(Promise.allSettled(calls))).toMatchObject([
      { reason: { code: "down" } },
      { value: expect.stringMatching(/a|c/) }
    ])
    net.resume("b")
    await net.advance("20 seconds")
    expect(await ownersFor(caller)).toBe(owners)
  })

  it("waits for a broken link to its server to reconnect, instead of moving to another server", async () => {
    const { caller, net } = await start()
    net.cut("caller", "b")
    expect(await net.run(caller.call("who", null, { key: ofB, repeatable: true }))).toBe("b")
  })

  it("fails instead of moving if its server is busy", async () => {
    const { caller } = await start()
    for (let call = 0; call < 4_096; call++) caller.call("who", true, { key: ofB }).catch(() => {})
    await expect(caller.call("who", null, { key: ofB })).rejects.toMatchObject({ code: "busy", node: "node@b" })
  })

  it("can't also name a node", async () => {
    const { caller } = await start()
    await expect(caller.call("who", null, { key: "7", node: "node@a" })).rejects.toThrow('only one of "key" and "node"')
  })
})

describe("a server whose handlers hang", () => {
  it.each(["the timeout", "a signal that times out"])(
    "gets no more calls after five of them have been ended by %s",
    async (way) => {
      const net = await simulate(["a", "sick", "caller"])
      const timedOut = new DOMException("too late", "TimeoutError")
      let controller = new AbortController()
      let atSick = 0
      net.nodes.a.serve("price", () => 3)
      net.nodes.sick.serve("price", () => {
        atSick++
        if (way !== "the timeout") controller.abort(timedOut)
        return hang()
      })
      await net.advance("1 second")
      for (let call = 0; call < 100; call++) {
        controller = new AbortController()
        await net.run(net.nodes.caller.call("price", null, { timeout: 200, signal: controller.signal }).catch(() => {}))
      }
      expect(atSick).toBe(5)
    }
  )
})
