/**
 * Checks the promise of docs/deploy/outages.md with real processes in both APIs, and prints what gc took in each row. To see the same
 * table for the last release, set `TEST_RELEASE=1`.
 */
import { Child, node } from "@gc/harness/Child"
import { releasedFolder, unpackReleased } from "@gc/harness/lastRelease"
import { isFull } from "@gc/harness/size"
import { textTable } from "@gc/harness/table"
import { chmodSync, closeSync, mkdtempSync, openSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, assert, describe, it, vi } from "vitest"
import { troubles } from "./support/troubles.ts"

// The brief rows mostly wait, while some of the others start dozens of nodes.
vi.setConfig({ maxConcurrency: isFull ? 8 : 20, testTimeout: 420_000 })

const isReleased = process.env["TEST_RELEASE"] === "1"
if (isReleased) await unpackReleased()
const packages = join(isReleased ? releasedFolder : join(import.meta.dirname, "../../.."), "packages")

const isolated = ["unshare", "--net", "--mount", "--ipc", "--pid", "--kill-child", "--mount-proc"]
const program = new URL("support/runTrouble.ts", import.meta.url)
const columns = ["lookups", "reads", "descriptors", "warnings", "stretch", "cpu", "rss", "exit"]
const rows: Array<Array<string>> = []

afterAll(() => {
  rows.sort((one, other) => one.join().localeCompare(other.join()))
  process.stdout.write(`${textTable([["trouble", "API", ...columns, ""], ...rows]).join("\n")}\n`)
})

describe.concurrent("the app keeps working", () => {
  const chosen = troubles
    .filter(({ hasFoundFault }) => isFull || hasFoundFault)
    .flatMap(({ name, only }) => (only ? [only] : ["node", "effect"]).map((api) => [name, api] as const))

  it.for(chosen)("when %s (%s)", async ([name, api], { onTestFinished }) => {
    const cwd = mkdtempSync(join(tmpdir(), "gc-"))
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }))
    chmodSync(cwd, 0o755)
    const child = new Child([...isolated, ...node(program, name, api, packages)], {
      cwd,
      env: { TEST_FULL: isFull ? "1" : "0" }
    })
    if ((await child.endWithin(400_000)).code !== 0) throw child.problem("failed; it needs Linux and root")
    const { figures, log, notes, wrong } = JSON.parse(child.stdout)
    const remarks = [...notes, ...wrong.map((text: string) => `WRONG ${text.split("\n")[0]}`)]
    rows.push([name, api, ...columns.map((column) => `${figures[column] ?? "-"}`), remarks.join("; ")])
    assert(wrong.length === 0, [...wrong, "The end of the app's log:", log].join("\n"))
  })

  // The adapter has its own way to warn. This program always runs the current sources.
  it("when the Socket.IO adapter warns, and stderr is on a full disk", async ({ onTestFinished }) => {
    const disk = openSync("/dev/full", "w")
    onTestFinished(() => closeSync(disk))
    const server = new URL("../../../packages/socket.io-adapter/test/support/warning.mjs", import.meta.url)
    const child = new Child(node(server, "node"), {}, ["ignore", "pipe", disk])
    assert.strictEqual((await child.endWithin(400_000)).code, 0)
  })
})
