import { makeRandom } from "@gc/core/protocol"
import { seeds } from "@gc/harness/size"
import { once } from "node:events"
import { describe, expect, it, vi } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

describe.for(["psk", "plain"])("with the security mode %s", (security) => {
  const pair = async () => {
    const a = await joinTest({ ...settings("a"), security })
    const b = await joinTest({ ...settings("b", [a]), security })
    await Promise.all([a.awaitMembers(2), b.awaitMembers(2)])
    b.topics("news")
    await b.topics("news").subscribe("other")
    return { a, b, news: await a.topics("news").subscribe("news") }
  }

  it("listeners and awaited answers see what shares a read in the order of its arrival", async () => {
    const { a, b, news } = await pair()
    const seen: Array<unknown> = []
    const answers = new Map<number, () => void>()
    news.on("message", () => {})
    for (const name of ["users", "orders"]) a.channel(name).on("message", ({ message }) => seen.push(message))
    b.serve("answer", (index: number) => new Promise<void>((resolve) => answers.set(index, resolve)))
    for (const seed of seeds(10, 200)) {
      const random = makeRandom(seed)
      const kinds = Array.from({ length: 30 }, () => ["users", "orders", "answer"][Math.floor(random.next() * 3)])
      const calls = kinds.flatMap((kind, index) =>
        kind === "answer" ? a.call(kind, index).then(() => seen.push(index)) : []
      )
      await vi.waitUntil(() => answers.size === calls.length, { interval: 1, timeout: 60_000 })
      for (const [index, kind] of kinds.entries()) {
        if (random.next() < 0.2) b.topics("news").publish("news", index)
        if (kind === "answer") answers.get(index)()
        else await b.channel(kind).send(a.self.name, index)
        // Each gets a write of its own, because a write groups its messages by channel.
        for (let microtasks = 0; microtasks < 5; microtasks++) await Promise.resolve()
      }
      await vi.waitUntil(() => seen.length === kinds.length, { interval: 1, timeout: 60_000 })
      expect(seen.splice(0), `seed ${seed}`).toEqual([...kinds.keys()])
      answers.clear()
    }
  })

  it("a subscription has got its messages when a later one on a channel closes it", async () => {
    const { a, b } = await pair()
    b.serve("ping", () => {})
    for (const name of ["first", "second", "third"]) {
      let count = 0
      const rows = (await a.topics("news").subscribe(name)).on("message", () => count++)
      const done = once(
        a.channel(name).on("message", () => rows.close()),
        "message"
      )
      for (let trips = 0; trips < 2; trips++) await a.call("ping")
      for (let row = 0; row < 20; row++) b.topics("news").publish(name, row)
      await Promise.all([b.channel(name).send(a.self.name, "done"), done])
      expect(count).toBe(20)
    }
  })
})
