import { Child, node, patience } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { expect, it, onTestFinished } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

it("a presence shares its entries and their changes with a node of the last release", async () => {
  await unpackReleased()
  const a = await joinTest(settings("a"))
  const online = await a.presence<number>("online")
  const entry = online.publish("ada", 1)
  const program = new URL("programs/released.mjs", import.meta.url)
  const child = new Child(asReleased(node(program, settings("a").cookie as string, ...a.self.addresses)))
  onTestFinished(async () => void (await child.kill()))

  await child.said("set ada 1")
  await expect
    .poll(() => online.get("grace"), { timeout: patience })
    .toEqual([{ node: "released@127.0.0.1", key: "grace", value: 0 }])
  entry.update(2)
  await child.said("set ada 2")
  entry.end()
  await child.matched(/^(?!set)\w+ ada/m)
})

it("a node of the last release sees all of a large presence", async () => {
  await unpackReleased()
  const a = await joinTest(settings("a"))
  const online = await a.presence<string>("online")
  const ada = online.publish("ada", "here")
  const crowd = Array.from({ length: 750 }, (_, index) => online.publish(`user-${index}`, "x".repeat(4_000)))
  online.publish("last", "x".repeat(4_000))
  const program = new URL("programs/released.mjs", import.meta.url)
  const child = new Child(asReleased(node(program, settings("a").cookie as string, ...a.self.addresses)))
  onTestFinished(async () => void (await child.kill()))

  await child.matched(/^set last x/m)
  ada.update("away")
  await child.said("set ada away")
  for (const entry of crowd) entry.end()
  await child.matched(/^removed user-749 x/m)
  expect(a.warnings).toEqual([])
})
