import { Child, node } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { hostname } from "node:os"
import { join } from "node:path"
import { expect, it, onTestFinished } from "vitest"
import { cookie, writeFile } from "./doctor/clusters.ts"
import { Place } from "./support/program.ts"

it("gcluster stats shows the failing calls of a node, and the process of a node of the last release", async () => {
  const [place, port] = await Promise.all([Place.make(), freePort(), unpackReleased()])
  onTestFinished(() => place.close())
  const transport = { tcp: { host: "127.0.0.1", port } }
  writeFile(place, "old", { cluster: "orders", node: "old@127.0.0.1", cookie, transport })
  const bin = join(releasedFolder, "packages/cli/src/bin.ts")
  const old = new Child(node(bin, "start", "--json", "--config", "old.json"), { cwd: place.folder, name: "old" })
  const current = new Child(node(new URL("./support/failingServer.ts", import.meta.url), cookie, String(port)))
  onTestFinished(async () => void (await Promise.all([old.kill(), current.kill()])))
  await current.until("ready", () => current.lines.includes("ready"))
  await old.until("the new node", () => old.lines.some((line) => line.includes('"new@')))

  const run = (...args: ReadonlyArray<string>) =>
    place.run(["stats", ...args, "--via", `127.0.0.1:${port}`, "--cluster", "orders"], { GC_COOKIE: cookie })
  const [json, text] = await Promise.all([run("--json"), run("price")])
  expect([json.code, text.code]).toEqual([0, 0])
  expect(
    json.stdout
      .trim()
      .split("\n")
      // A busy machine can make the node look overloaded.
      .filter((line) => !line.includes('"problem":"overloaded"'))
      .map((line): unknown => JSON.parse(line))
  ).toMatchObject([
    { kind: "node", name: "new@127.0.0.1", process: { hostname: hostname(), script: "failingServer.ts" } },
    { kind: "node", name: "old@127.0.0.1", process: { script: "bin.ts" }, callsPerSecond: 0 },
    { kind: "call", name: "call.price", servers: 1, answered: 0, failing: 1 },
    { kind: "problem", problem: "failing", name: "call.price" }
  ])
  expect(text.stdout).toContain("100% of the calls to price are failing")
  expect(text.stderr + json.stderr).not.toContain("leave out")
  expect(json.stdout).not.toMatch(new RegExp(`personal data|${cookie}`))
  expect(old.stderr).not.toMatch(/WARN.*observer/i)
})
