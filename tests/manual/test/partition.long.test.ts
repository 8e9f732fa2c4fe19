import { Child, node } from "@gc/harness/Child"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert, describe, it, onTestFinished } from "vitest"
import { machine, requireMachines } from "@gc/harness/offline"

/** It is no file of its own, so that nobody can turn off the loopback of their real machine by running it. */
const program = `
import { join } from "@gc/node"
import { execFileSync } from "node:child_process"
import { once } from "node:events"

const start = () => join({ cluster: "shop", transport: { tcp: { port: 0 } }, discovery: { epmd: {} } })
const nodes = [await start(), await start()]
await Promise.all(nodes.map((node) => node.awaitMembers(2)))
const emitted = (event) => Promise.all(nodes.map((node) => once(node, event)))

execFileSync("ip", ["link", "set", "lo", "down"])
await emitted("down")
const events = nodes.map((node) => {
  const seen = []
  for (const event of ["up", "missed"]) node.on(event, () => seen.push(event))
  return seen
})
console.log("cut off")
execFileSync("ip", ["link", "set", "lo", "up"])
await emitted("missed")
console.log(JSON.stringify(events.map((seen) => seen.slice(0, 2))), "healed")
`

describe("the real partition in the guide to testing", () => {
  requireMachines()

  it("makes the nodes emit down while loopback is off, and then up and missed", async () => {
    const home = mkdtempSync(join(tmpdir(), "gc-partition-"))
    const child = new Child([...machine, ...node("--input-type=module", "--eval", program)], {
      name: "two nodes",
      cwd: fileURLToPath(new URL("..", import.meta.url)),
      env: { HOME: home },
      ownGroup: true
    })
    onTestFinished(async () => {
      await child.kill()
      rmSync(home, { recursive: true, force: true })
    })
    await child.said("cut off")
    await child.said("healed")
    assert.include(child.stdout, '[["up","missed"],["up","missed"]] healed')
  })
})
