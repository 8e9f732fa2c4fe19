import { Child, node } from "@gc/harness/Child"
import { expect, it, onTestFinished } from "vitest"

it("a process that joins a cluster again without a name gets one warning, except in tests", async () => {
  const child = new Child(node(new URL("programs/joinsAgain.mjs", import.meta.url)), { name: "app" })
  onTestFinished(async () => void (await child.kill()))
  await child.said("done")
  expect(child.stdout.split("\n").filter((line) => line.includes("this process"))).toEqual([
    expect.stringMatching(/^reloaded: this process has already joined the cluster "tests" as node-.*replace/)
  ])
})
