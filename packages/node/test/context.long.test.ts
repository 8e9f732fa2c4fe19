import { Child, node } from "@gc/harness/Child"
import { expect, it, onTestFinished } from "vitest"

it("a handler does not see the async context in which gc was loaded", async () => {
  const child = new Child(node(new URL("programs/loadedInRequest.mjs", import.meta.url)), { name: "app" })
  onTestFinished(async () => void (await child.kill()))
  await child.said("the handler sees")
  expect(child.stdout).toContain("the handler sees none.")
})
