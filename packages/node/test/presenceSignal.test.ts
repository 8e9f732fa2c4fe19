import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { describe, expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const program = fileURLToPath(new URL("programs/opensPresence.mjs", import.meta.url))

describe("SIGTERM while a presence opens", () => {
  it("ends the process without an uncaught error", async () => {
    const a = await joinTest(settings("a"))
    // This member says that it has opened the presence, but never sends its entries, as if it were paused.
    await a.annotate("presence.online", "1 1")
    const ending = await new Promise((resolve) => {
      const args = [program, JSON.stringify(settings("b", [a]))]
      const child = execFile(process.execPath, args, (error, _, stderr) => resolve([error?.signal, stderr]))
      onTestFinished(() => void child.kill("SIGKILL"))
    })
    expect(ending).toEqual(["SIGTERM", expect.not.stringMatching(/GcError|opened/)])
  })
})
