import type { Cluster } from "@gc/node"
import { describe, expect, it } from "vitest"
import { simulate } from "./support/simulated.ts"

/** Subscribes to the topic `x`, and returns a list that grows by each message, and by `"gap"` for each gap. */
const follow = async (node: Cluster): Promise<ReadonlyArray<unknown>> => {
  const events: Array<unknown> = []
  const subscription = await node.topics("t").subscribe("x")
  subscription.on("message", ({ message }) => events.push(message)).on("gap", () => events.push("gap"))
  return events
}

const pair = async () => {
  const warnings: Array<string> = []
  const net = await simulate(["a", "b"], { log: ({ level, message }) => level === "warn" && warnings.push(message) })
  const topics = net.nodes.a.topics("t")
  net.nodes.b.topics("t")
  await net.advance("1 second")
  return { ...net.nodes, net, topics, warnings }
}

describe("a subscription", () => {
  it("gets a gap when a partition makes its publisher go down, and another when the publisher returns", async () => {
    const { b, net, topics } = await pair()
    const events = await net.run(follow(b))
    net.partition(["a"])
    await net.run(new Promise((resolve) => b.on("down", resolve)))
    await net.advance(1)
    expect(events).toEqual(["gap"])
    topics.publish("x", "lost")
    await net.advance("5 seconds")
    net.heal()
    await net.advance("40 seconds")
    topics.publish("x", "later")
    await net.advance("1 second")
    expect(events).toEqual(["gap", "gap", "later"])
  })

  it("gets a gap for a message that a broken link has lost, even if nothing else is published", async () => {
    const { b, net, topics } = await pair()
    const events = await net.run(follow(b))
    net.partition(["a"])
    topics.publish("x", "in transit")
    await net.advance(100)
    net.heal()
    net.cut("a", "b")
    await net.advance("3 seconds")
    expect(events).toEqual(["gap"])
  })

  it.each([
    ["no gap from a publisher that joins and then publishes", false, ["later"]],
    ["a gap from one that has published before it saw the subscriber", true, ["gap", "later"]]
  ])("gets %s", async (_, isEarly, expected) => {
    const { a, b, net } = await pair()
    await a.leave()
    const events = await net.run(follow(b))
    net.partition(["a"])
    const topics = (await net.restart("a")).topics("t")
    if (isEarly) topics.publish("x", "early")
    net.heal()
    await net.advance("40 seconds")
    topics.publish("x", "later")
    await net.advance("1 second")
    expect(events).toEqual(expected)
  })

  it("keeps its gaps until it has a listener for messages", async () => {
    const { b, net } = await pair()
    const subscription = await net.run(b.topics("t").subscribe("x"))
    const gaps: Array<string> = []
    subscription.on("gap", ({ from }) => gaps.push(from))
    net.kill("a")
    await net.advance("10 seconds")
    expect(gaps).toEqual([])
    subscription.on("message", () => {})
    await net.advance(1)
    expect(gaps).toEqual(["node@a"])
  })
})

describe("a channel", () => {
  it("emits down, but not missed, on the sender when the receiver crashes", async () => {
    const { a, net } = await pair()
    const events: Array<string> = []
    for (const name of ["down", "missed"] as const) a.on(name, () => events.push(name))
    net.freeze("b")
    await a.channel("news").send("node@b", "lost")
    net.kill("b")
    await net.restart("b")
    await net.advance("10 seconds")
    expect([events, a.members.length]).toEqual([["down"], 2])
  })

  it("makes its sender wait for a loop that has fallen behind, and loses nothing", async () => {
    const { a, b, net } = await pair()
    const loop = b.bytes("files")[Symbol.asyncIterator]()
    const numbers = Array.from({ length: 40 }, (_, number) => number)
    let sent = 0
    const sending = (async () => {
      for (; sent < numbers.length; sent++) await a.bytes("files").send("node@b", new Uint8Array(50_000).fill(sent))
    })()
    await net.advance("20 seconds")
    expect(sent).toBeLessThan(numbers.length)
    for (const number of numbers) expect((await net.run(loop.next())).value?.message[0]).toBe(number)
    await sending
  })

  it.each([
    ["keeps messages for 4 virtual seconds", "4 seconds", ["unread", "new"], 0],
    ["drops messages after 6 virtual seconds", "6 seconds", ["new"], 1]
  ])("%s once its last listener has been removed", async (_, time, expected, warningCount) => {
    const { a, b, net, warnings } = await pair()
    const heard: Array<unknown> = []
    const listener = ({ message }: { readonly message: unknown }) => heard.push(message)
    b.channel("news").on("message", listener)
    await net.advance("1 second")
    b.channel("news").off("message", listener)
    await a.channel("news").broadcast("unread")
    await net.advance(time)
    b.channel("news").on("message", listener)
    await a.channel("news").broadcast("new")
    await net.advance("1 second")
    expect(heard).toEqual(expected)
    expect(warnings.filter((text) => text.includes("nothing read them"))).toHaveLength(warningCount)
  })
})
