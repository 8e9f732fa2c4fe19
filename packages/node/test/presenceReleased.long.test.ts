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

it("a node of the last release sees as much of a large presence as it can hold, and the rest once there is room", async () => {
  await unpackReleased()
  const a = await joinTest(settings("a"))
  const online = await a.presence<string>("online")
  const ada = online.publish("ada", "here")
  const crowd = Array.from({ length: 750 }, (_, index) => online.publish(`user-${index}`, "x".repeat(4_000)))
  online.publish("last", "x".repeat(4_000))
  const program = new URL("programs/released.mjs", import.meta.url)
  const child = new Child(asReleased(node(program, settings("a").cookie as string, ...a.self.addresses)))
  onTestFinished(async () => void (await child.kill()))

  await child.matched(/^set user-250 x/m)
  ada.update("away")
  await child.said("set ada away")
  expect(a.warnings).toEqual([expect.stringContaining("released@127.0.0.1 only sees 1 MiB of this node's entries")])
  for (const entry of crowd) entry.end()
  await child.matched(/^set last x/m)
  await child.matched(/^removed user-250 x/m)
})

it("a node of the last release only sees the entries outside groups", async () => {
  await unpackReleased()
  const a = await joinTest(settings("a"))
  const online = await a.presence<string>("online")
  const shop = online.group("shop")
  // These would fill the room that the other node has.
  const crowd = Array.from({ length: 750 }, (_, index) => shop.publish(`user-${index}`, "x".repeat(4_000)))
  const ada = online.publish("ada", "here")
  const program = new URL("programs/released.mjs", import.meta.url)
  const child = new Child(asReleased(node(program, settings("a").cookie as string, ...a.self.addresses)))
  onTestFinished(async () => void (await child.kill()))

  await child.said("set ada here")
  await expect.poll(() => online.get("grace"), { timeout: patience }).toHaveLength(1)
  for (const entry of crowd) entry.end()
  shop.publish("ada", "shopping")
  ada.update("away")
  await child.said("set ada away")
  expect(child.lines.join("\n")).not.toMatch(/user-|shop|removed|dropped/)
  expect([shop.get("grace"), a.warnings]).toEqual([[], []])
})
