import { spawnSync } from "node:child_process"
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, expect, it, onTestFinished } from "vitest"
import { root } from "../shared/bootstrap.mjs"
import { readManifest } from "../shared/sources.mjs"

const { version } = readManifest("packages/core")

/** Packs into a folder that already has these files, checks that it succeeds and keeps them, and returns its stderr. */
const packBeside = (...files) => {
  const folder = mkdtempSync(join(tmpdir(), "gc-pack-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const file of files) writeFileSync(join(folder, file), "")
  const script = join(root, "scripts/publish/pack.mjs")
  const { status, stderr } = spawnSync(process.execPath, [script, folder], { encoding: "utf8" })
  assert.strictEqual(status, 0, stderr)
  expect(readdirSync(folder)).toEqual(expect.arrayContaining([...files, `gc-node-${version}.tgz`]))
  return stderr.replace(folder, "FOLDER")
}

describe("packing into a folder", () => {
  it("warns once of each other version of gc that is there", () => {
    const files = ["gc-core-0.4.5.tgz", "gc-node-0.4.5.tgz", "gc-socket.io-adapter-99.0.0-rc.1.tgz"]
    const warning = packBeside(...files)
    expect(warning.match(/\d+\.\d+\.\d+(-rc\.1)?/g)).toEqual(["0.4.5", "99.0.0-rc.1"])
    expect(warning).toMatch(/FOLDER.*delete/)
  })

  it("doesn't warn of the same version, or of someone else's package", () => {
    expect(packBeside(`gc-core-${version}.tgz`, "gc-discovery-etcd-0.1.0.tgz", "notes.txt")).toBe("")
  })
})
