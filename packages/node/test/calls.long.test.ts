import { Child, node } from "@gc/harness/Child"
import { setTimeout } from "node:timers/promises"
import { assert, describe, it, onTestFinished } from "vitest"
import { joinTest, next, settings } from "./support/nodes.ts"

const start = (env: Record<string, string>, ...args: ReadonlyArray<string>): Child => {
  const child = new Child(node(new URL("programs/calls.mjs", import.meta.url), ...args), { env })
  onTestFinished(() => void child.kill())
  return child
}

describe("a program with calls", () => {
  it.each([
    ["gc handles", {}, { code: null, signal: "SIGTERM" }],
    ["it handles itself", { OWN: "1" }, { code: 0, signal: null }]
  ])("answers a call in progress and then leaves, on a SIGTERM that %s", async (_, env, end) => {
    const child = start(env)
    const [, address = ""] = await child.matched(/^at (.*)\n/m)
    const caller = await joinTest({ ...settings("caller"), discovery: { static: { nodes: [address] } } })
    caller.serve("last", () => setTimeout(200, "the last answer"))
    await caller.awaitMembers(2)
    const left = next(caller, "left")
    const paid = caller.call("pay", 1_000)
    await child.said("pays")
    child.signal("SIGTERM")
    assert.strictEqual(await paid, "paid")
    await left
    const { code, signal, stderr, stdout } = await child.ended
    assert.deepStrictEqual<object>({ code, signal, stderr }, { ...end, stderr: "" })
    assert.strictEqual(stdout.includes("the last answer"), "OWN" in env)
  })

  it("exits after leave(), even with a call still waiting for a server", async () => {
    const { code, stderr, stdout } = await start({}, "once").endWithin(60_000)
    assert.deepStrictEqual({ code, stderr }, { code: 0, stderr: "" })
    assert.match(stdout, /^paid\nnotSent\n$/m)
  })
})
