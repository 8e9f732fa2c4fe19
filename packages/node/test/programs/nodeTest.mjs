// Uses a test cluster under node:test, with and without its mock timers. The process has to exit by itself afterwards.
import { testCluster } from "@gc/node/testing"
import assert from "node:assert/strict"
import { test } from "node:test"

test("a killed node is down", async (context) => {
  const net = await testCluster(["a", "b"])
  context.after(() => net.close())
  net.kill("b")
  await net.advance("10 seconds")
  assert.equal(net.nodes.a.members.length, 1)
})

test("mock timers follow the virtual time", async ({ mock }) => {
  mock.timers.enable()
  const net = await testCluster(["a", "b"], { advanceTimers: (millis) => mock.timers.tick(millis) })
  net.nodes.b.serve("slow", () => new Promise((resolve) => setTimeout(resolve, 2_000, "done")))
  assert.equal(await net.run(net.nodes.a.call("slow")), "done")
  await net.close()
})
