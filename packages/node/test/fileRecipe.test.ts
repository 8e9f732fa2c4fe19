import { firstCodeIn, sectionIn } from "@gc/harness/markdown"
import { randomBytes } from "node:crypto"
import { createReadStream, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { PassThrough } from "node:stream"
import { buffer } from "node:stream/consumers"
import { pipeline } from "node:stream/promises"
import { compileFunction } from "node:vm"
import { expect, it, onTestFinished } from "vitest"
import { simulate } from "./support/simulated.ts"

const guide = readFileSync(new URL("../../../docs/guides/advanced-calls.md", import.meta.url), "utf8")

it("the guide's recipe for files delivers every byte of a file of several chunks", async () => {
  const folder = mkdtempSync(join(tmpdir(), "gc-file-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const content = randomBytes(200_000)
  writeFileSync(join(folder, "report.pdf"), content)
  const block = firstCodeIn(sectionIn(guide, "### Stream a file"), "js")
  const body = block.replaceAll(/^import .*|^export /gm, "")
  const scope = {
    cluster: (await simulate(["a"])).nodes.a,
    createReadStream: (name: string, encoding: BufferEncoding) => createReadStream(join(folder, name), encoding),
    pipeline,
    response: new PassThrough()
  }
  const download = compileFunction(`${body}\nreturn download(response)`, Object.keys(scope))
  const [received] = await Promise.all([buffer(scope.response), download(...Object.values(scope))])
  expect(received.equals(content)).toBe(true)
})
