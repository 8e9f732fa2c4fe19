import * as ProcedureFormat from "@gc/core/unstable/ProcedureFormat"
import { describe, expect, it } from "vitest"
import { z } from "zod"
import { simulate } from "./support/simulated.ts"

const textOf = (depth: number) => `${"[".repeat(depth)}${"]".repeat(depth)}`
const nested = (depth: number): unknown => JSON.parse(textOf(depth))

/** From version 25 on, Node converts plain values of any depth. One with `toJSON` still takes the recursive path. */
const tooDeep = (): unknown => ({ toJSON: () => nested(100_000) })

const explanation = /nested too deeply \(JSON is limited to 2,000 levels/

describe("a value that is 2,000 levels deep", () => {
  it("travels in messages, topics, calls and presences", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const received: Array<unknown> = []
    b.channel("deep").on("message", ({ message }) => received.push(message))
    b.serve("echo", (message) => message)
    const presence = await net.run(b.presence("deep"))
    const subscription = await net.run(b.topics("deep").subscribe("x"))
    subscription.on("message", ({ message }) => received.push(message))
    const topics = a.topics("deep")
    await net.advance("1 second")
    await net.run(a.channel("deep").send(b.self.name, nested(2_000)))
    topics.publish("x", nested(2_000))
    ;(await net.run(a.presence("deep"))).publish("key", nested(2_000))
    received.push(await net.run(a.call("echo", nested(2_000))))
    await net.advance("1 second")
    received.push(presence.get("key")[0]?.value)
    expect(received.map((each) => JSON.stringify(each))).toEqual(Array(4).fill(textOf(2_000)))
  })
})

describe("a value that is nested too deeply", () => {
  it("is rejected by its sender, with an error that states the limit", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    b.serve("deep", tooDeep)
    b.serve("throws", () => Promise.reject(Object.assign(new Error("deep"), { cause: tooDeep(), field: tooDeep() })))
    await expect(net.run(a.channel("deep").send(b.self.name, tooDeep()))).rejects.toThrow(explanation)
    expect(() => a.topics("deep").publish("x", tooDeep())).toThrow(explanation)
    const presence = await a.presence("deep")
    expect(() => presence.publish("key", tooDeep())).toThrow(explanation)
    await expect(net.run(a.call("deep", tooDeep()))).rejects.toThrow(explanation)
    await expect(net.run(a.call("deep"))).rejects.toThrow(explanation)
    await expect(net.run(a.call("throws"))).rejects.toThrow(/^deep$/)
  })

  it("is skipped by a receiver whose schema recurses, which then reads the next message", async () => {
    const net = await simulate(["a", "b"])
    const { a, b } = net.nodes
    const schema: z.ZodType = z.array(z.lazy(() => schema))
    const received: Array<unknown> = []
    b.channel("deep", { schema }).on("message", ({ message }) => received.push(message))
    for (const depth of [100_000, 2]) await net.run(a.bytes("deep").send(b.self.name, Buffer.from(textOf(depth))))
    await net.advance("1 second")
    expect(received).toEqual([[[]]])
  })

  it("does not become the code of a remote error, which apps convert to a string", () => {
    expect(
      ProcedureFormat.decodeError({ message: "no", code: nested(100_000) }, { node: "b", call: "x" })
    ).not.toHaveProperty("code")
  })
})
