import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { describe, expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

const program = fileURLToPath(new URL("programs/keepsCalling.mjs", import.meta.url))

describe("SIGTERM while an app keeps calling", () => {
  it("ends the process without an uncaught error", async () => {
    const a = await joinTest(settings("a"))
    a.serve("price", () => 250)
    const ending = await new Promise((resolve) => {
      const args = [program, JSON.stringify({ ...settings("b", [a]), drainTimeout: "1 minute" })]
      const child = execFile(process.execPath, args, (error, _, stderr) => resolve([error?.signal, stderr]))
      onTestFinished(() => void child.kill("SIGKILL"))
    })
    expect(ending).toEqual(["SIGTERM", expect.not.stringContaining("GcError")])
  })
})
