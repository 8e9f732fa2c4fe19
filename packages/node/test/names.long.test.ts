import type { Cluster, Server } from "@gc/node"
import { describe, expect, it } from "vitest"
import { joinPair, joinTest, settings } from "./support/nodes.ts"
import { simulate } from "./support/simulated.ts"

const nameOf = (index: number): string => `billing.invoices.action${index}`

const serveMany = (node: Cluster, count: number): ReadonlyArray<Server> =>
  Array.from({ length: count }, (_, index) => node.serve(nameOf(index), () => index))

const shownBy = (node: Cluster): ReadonlyArray<string> =>
  Object.keys(node.self.metadata).filter((key) => key.startsWith("call."))

const patience = { timeout: 20_000 }

describe("a node that serves many names", () => {
  it("keeps them in its metadata while they all fit", async () => {
    const a = await joinTest(settings("a"))
    serveMany(a, 120)
    await expect.poll(() => shownBy(a).length, patience).toBe(120)
    expect(a.self.metadata).not.toHaveProperty(["gc.names"])
  })

  it("serves thousands beside a presence, a leader and metadata of its own", async () => {
    const { a, b } = await joinPair()
    serveMany(a, 2_000)
    ;(await a.presence("online")).publish("ada")
    a.leader("mail")
    await a.updateMetadata({ text: "x".repeat(3_900) })
    const indexes = [0, 119, 120, 1_999]
    for (const caller of [a, b]) {
      expect(await Promise.all(indexes.map((index) => caller.call(nameOf(index))))).toEqual(indexes)
    }
    expect(Object.keys(a.self.metadata)).toEqual(
      expect.arrayContaining(["gc.names", "presence.online", "oldest.mail", "text"])
    )
  })

  it("is found by callAll, also for a name that it has just begun or stopped serving", async () => {
    const { a, b } = await joinPair()
    const servers = serveMany(a, 300)
    const afterMessage = async (name: string) => {
      const heard = new Promise((resolve) => b.channel("ready").once("message", () => resolve(b.callAll(name))))
      await a.channel("ready").broadcast(name)
      return heard
    }
    expect(await afterMessage(nameOf(299))).toEqual([{ node: a.self.name, value: 299 }])
    a.serve("late", () => "late")
    expect(await afterMessage("late")).toEqual([{ node: a.self.name, value: "late" }])
    await servers[250]?.close()
    expect(await afterMessage(nameOf(250))).toEqual([])
  })

  it("delays callAll no longer than its timeout or signal allow if its list of names does not arrive", async () => {
    const net = await simulate(["a", "b", "caller"])
    const { a, b, caller } = net.nodes
    serveMany(a, 200)
    b.serve(nameOf(199), () => "b")
    await net.advance("1 second")
    net.freeze("a")
    const before = net.now.getTime()
    const answers = await net.run(caller.callAll(nameOf(199), null, { timeout: 500 }))
    expect([answers, net.now.getTime() - before]).toEqual([[{ node: "node@b", value: "b" }], 500])
    const controller = new AbortController()
    const aborted = caller.callAll(nameOf(199), null, { signal: controller.signal })
    controller.abort(new Error("enough"))
    await expect(aborted).rejects.toThrow("enough")
  })

  it("removes the gc.names entry once its remaining names all fit into the metadata", async () => {
    const a = await joinTest(settings("a"))
    const servers = serveMany(a, 200)
    await expect.poll(() => a.self.metadata["gc.names"], patience).toMatch(/^3 \w{8}$/)
    await Promise.all(servers.slice(10).map((server) => server.close()))
    await expect.poll(() => Object.keys(a.self.metadata).length, patience).toBe(10)
  })

  it("rejects the 16,001st name", async () => {
    const a = await joinTest(settings("a"))
    serveMany(a, 16_000)
    expect(() => a.serve("more", () => 1)).toThrow(/^cannot serve "more": a node serves at most 16000 names/)
  })
})

describe("a node without room in its metadata", () => {
  it.each([
    ["the presence", (node: Cluster, name: string) => node.presence(name), /\d+ presences/],
    ["the leader or schedule", (node: Cluster, name: string) => node.leader(name), /\d+ leaders or schedules/]
  ])("names %s that does not fit, and what takes up the room", async (subject, open, count) => {
    const a = await joinTest({ ...settings("a"), metadata: { text: "x".repeat(3_500) } })
    let error: Error | undefined
    for (let index = 0; error === undefined; index++) {
      try {
        await open(a, `room${index}`)
      } catch (thrown) {
        error = thrown as Error
      }
    }
    expect(error).toMatchObject({ code: "OptionInvalid", message: expect.stringMatching(count) })
    expect(error.message).toContain(`no room left to announce ${subject} "room`)
    expect(error.message).toContain("3504 bytes of other metadata")
  })

  it("does not advise closing topics, which can't be closed", async () => {
    const a = await joinTest({ ...settings("a"), metadata: { text: "x".repeat(4_080) } })
    expect(() => a.topics("room-7")).toThrow(/"room-7".*; a set of topics stays open.*varies into the topic$/)
  })

  it("rejects serve() if not even the entry for its list of names fits", async () => {
    const a = await joinTest({ ...settings("a"), metadata: { text: "x".repeat(4_080) } })
    expect(() => a.serve("price", () => 1)).toThrow(/no room left to announce the name "price"/)
    await a.updateMetadata({})
    a.serve("price", () => 1)
    expect(await a.call("price")).toBe(1)
  })
})
