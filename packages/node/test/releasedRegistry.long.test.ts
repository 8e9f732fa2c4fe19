import { Child, node } from "@gc/harness/Child"
import { asReleased, unpackReleased } from "@gc/harness/lastRelease"
import { expect, it, onTestFinished, vi } from "vitest"
import { joinTest, settings } from "./support/nodes.ts"

it("a registry calls a key of the last release, and asks that node whether it holds another", async () => {
  await unpackReleased()
  const a = await joinTest(settings("a"))
  const [devices, other] = [await a.registry("devices"), await a.registry("other")]
  devices.hold("door", (command) => command)
  const program = new URL("programs/releasedRegistry.mjs", import.meta.url)
  const child = new Child(asReleased(node(program, settings("a").cookie as string, ...a.self.addresses)))
  onTestFinished(() => void child.kill())
  await vi.waitUntil(() => devices.holderOf("lamp"), { timeout: 120_000 })

  expect(await devices.call("lamp", "on", { wait: false })).toBe("on")
  await expect(devices.call("fan", "on", { wait: false })).rejects.toMatchObject({ code: "notHeld" })
  await expect(other.call("fan", "on", { wait: false })).rejects.toMatchObject({ code: "notHeld" })
  expect(child.stderr).toBe("")
})
