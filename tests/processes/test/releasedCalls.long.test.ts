import { Child, node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"

const program = new URL("programs/calls.ts", import.meta.url)

describe("a node of the last release and one of this commit", () => {
  it(
    "call the servers and entities of each other, and the new one answers a call at SIGTERM",
    { timeout: 180_000 },
    async () => {
      await unpackReleased()
      const folder = mkdtempSync(join(tmpdir(), "gc-calls-"))
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
      const start = (name: string, ...seeds: ReadonlyArray<string>): Child => {
        const command = node(program, name, join(folder, "shop.sqlite"), ...seeds)
        const child = new Child(name === "released" ? asReleased(command) : command, { name })
        onTestFinished(async () => void (await child.kill()))
        return child
      }
      const released = start("released")
      const [, address = ""] = await released.matched(/^at (.*)\n/m)
      const current = start("current", address)

      for (const [caller, server] of [
        [released, current],
        [current, released]
      ] as const) {
        const [, results = ""] = await caller.matched(/^results (.*)\n/m)
        assert.deepStrictEqual(JSON.parse(results), {
          greeting: `${server.name} greets ${caller.name}@127.0.0.1 in 1970 with tea`,
          error: "sold out",
          defect: "Error: broken",
          count: 100,
          first: [1]
        })
        await server.said("interrupted")
        await caller.said("an entity of the peer has answered")
      }

      released.type("pay")
      await current.said("pays")
      current.signal("SIGTERM")
      await released.said("paid")
      assert.strictEqual((await current.ended).code, 0)
      assert.notInclude(current.stdout, "cannot read")
    }
  )
})
