import { Child, node } from "@gc/harness/Child"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { asFirst, machine, requireMachines } from "@gc/harness/offline"

const browsers = new URL("support/threeChats.mjs", import.meta.url)

describe("the chat in the browser", () => {
  requireMachines()

  it("connects three servers, and drops the users of a killed one from those online", async () => {
    const home = mkdtempSync(join(tmpdir(), "gc-chat-"))
    // Processes that stay, such as Erlang's epmd, end with the first process.
    const child = new Child([...machine, ...asFirst, "--mount-proc", ...node(browsers)], {
      env: { HOME: home, PORT: "0", GC_SHOTS: process.env["GC_SHOTS"] }
    })
    const { code, stderr, stdout } = await child.ended
    rmSync(home, { recursive: true, force: true })
    assert.deepStrictEqual([code, stderr], [0, ""])
    const line = (title: string, online: string) => `${title}: online ${online}; messages Ada,Grace,Edsger\n`
    assert.strictEqual(
      stdout,
      line("before", "Ada,Edsger,Grace").repeat(3) + line("after", "") + line("after", "Edsger,Grace").repeat(2)
    )
  })
})
