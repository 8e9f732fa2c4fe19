import * as Effect from "effect/Effect"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"
import { addressesInHostsFile } from "../src/internal/hostsFile.ts"

const hosts = (lineEnd: string): string =>
  ["127.0.0.1 localhost", "10.0.0.7 web.test", "# café", "10.0.0.8 db.test # web.test", ""].join(lineEnd)

describe("addressesInHostsFile", () => {
  it.each([
    ["UTF-8", Buffer.from(hosts("\n"))],
    ["UTF-16", Buffer.from(`\ufeff${hosts("\r\n")}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\ufeff${hosts("\r\n")}`, "utf16le").swap16()],
    ["Latin-1", Buffer.from(hosts("\n"), "latin1")],
    ["the format of old Macs", Buffer.from(hosts("\r"))]
  ])("finds the address of a name in %s", async (_format, content) => {
    const folder = mkdtempSync(join(tmpdir(), "gc-hosts-"))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const path = join(folder, "hosts")
    writeFileSync(path, content)
    assert.deepStrictEqual(await Effect.runPromise(addressesInHostsFile("web.test", path)), ["10.0.0.7"])
  })
})
