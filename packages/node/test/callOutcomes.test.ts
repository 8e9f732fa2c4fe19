import { procedure } from "@gc/node"
import type { TestCluster } from "@gc/node/testing"
import { describe, expect, it } from "vitest"
import * as z from "zod"
import { hang, simulate } from "./support/simulated.ts"

/** Returns how a promise settles, and after how many whole seconds of virtual time. */
const timed = async (net: TestCluster, promise: Promise<unknown>) => {
  const start = net.now.getTime()
  const [outcome] = await net.run(Promise.allSettled([promise]))
  return { ...outcome, seconds: Math.floor((net.now.getTime() - start) / 1_000) }
}

describe("a call whose servers die while they handle it", () => {
  it.each([
    ["runs once", false, 1, /went down during a call to "poison"; the handler/],
    ["runs on two of them if it is repeatable", true, 2, /not repeated again, because node@. has already gone down/]
  ])("%s", async (_, repeatable, count, text) => {
    const servers = ["a", "b", "c", "d"] as const
    const net = await simulate([...servers, "caller"])
    const handled: Array<string> = []
    for (const host of servers) {
      net.nodes[host].serve("poison", () => {
        handled.push(host)
        return Promise.resolve()
          .then(() => net.kill(host))
          .then(hang)
      })
    }
    await net.advance("1 second")
    const outcome = await timed(net, net.nodes.caller.call("poison", null, { repeatable }))
    await net.advance("10 seconds")
    expect(outcome).toMatchObject({ reason: { code: "down", mayHaveRun: true, retryable: false }, seconds: 0 })
    expect(outcome).toMatchObject({ reason: { message: expect.stringMatching(text) } })
    expect([handled.length, new Set(handled).size]).toEqual([count, count])
  })
})

describe("a call that gets no answer", () => {
  it.each([
    ["nobody serves its name", "other", undefined, "notServed", 5],
    ["its node doesn't serve its name", "other", "node@b", "notServed", 5],
    ["its node is not a member", "hang", "node@c", "notSent", 0],
    ["its handler hangs", "hang", undefined, "timeout", 30]
  ])("fails in the documented time if %s", async (_, name, node, code, seconds) => {
    const net = await simulate(["a", "b"])
    net.nodes.b.serve("hang", hang)
    await net.advance("1 second")
    const options = node === undefined ? {} : { node }
    expect(await timed(net, net.nodes.a.call(name, null, options))).toMatchObject({ reason: { code }, seconds })
  })
})

describe("callAll with a frozen server", () => {
  it.each([
    ["until that server is down", undefined, "down", [5, 6]],
    ["until its timeout, if that is sooner", "1 second", "timeout", [1]]
  ])("waits %s, and returns the other answers", async (_, timeout, code, seconds) => {
    const net = await simulate(["a", "b", "c"])
    for (const [host, node] of Object.entries(net.nodes)) node.serve("who", () => host)
    await net.advance("1 second")
    net.freeze("c")
    const outcome = await timed(net, net.nodes.a.callAll("who", null, { timeout }))
    expect(outcome).toMatchObject({ value: [{ value: "a" }, { value: "b" }, { node: "node@c", error: { code } }] })
    expect(seconds).toContain(outcome.seconds)
  })
})

it("calls with the same key go to the same node, even if they call different procedures", async () => {
  const net = await simulate(["a", "b", "c"])
  const names = ["room.join", "room.move"]
  for (const [host, node] of Object.entries(net.nodes)) for (const name of names) node.serve(name, () => host)
  await net.advance("1 second")
  const keys = Array.from({ length: 24 }, (_, room) => `room:${room}`)
  const [joined, moved] = await Promise.all(
    names.map((name) => Promise.all(keys.map((key) => net.nodes.a.call(name, null, { key }))))
  )
  expect([moved, new Set(joined).size]).toEqual([joined, 3])
})

describe("the answer of a handler", () => {
  it("travels as JSON, also to a caller on the same node", async () => {
    const { a, b } = (await simulate(["a", "b"])).nodes
    b.serve("values", () => [new Date(0), undefined])
    for (const node of [a, b]) expect(await node.call("values")).toStrictEqual(["1970-01-01T00:00:00.000Z", null])
  })

  it("has only the fields of the output schema, whether or not its caller uses that schema", async () => {
    const { a, b } = (await simulate(["a", "b"])).nodes
    const User = procedure("user", { input: z.void(), output: z.object({ name: z.string() }) })
    const user = { name: "ada", hash: "secret" }
    b.serve(User, () => user)
    expect([await a.call(User, undefined), await a.call("user")]).toEqual([{ name: "ada" }, { name: "ada" }])
  })

  it("is not logged on the server if it is an error", async () => {
    const lines: Array<string> = []
    const net = await simulate(["a", "b"], { log: ({ message }) => void lines.push(message) })
    net.nodes.b.serve("buy", () => Promise.reject(new Error("sold out")))
    await expect(net.nodes.a.call("buy")).rejects.toThrow("sold out")
    await net.advance("1 second")
    expect(lines.join()).toContain("joined the cluster")
    expect(lines.join()).not.toContain("sold out")
  })
})
