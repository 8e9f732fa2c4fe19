import { Child, node } from "@gc/harness/Child"
import { symlinkSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, assert, beforeAll, describe, it } from "vitest"
import { Place } from "./support/program.ts"

describe("a gcluster that is started through a link, as after pnpm add -g", () => {
  let place: Place
  beforeAll(async () => {
    place = await Place.make()
    const folder = "global/node_modules/@gc/discovery-book"
    place.write(`${folder}/package.json`, { name: "@gc/discovery-book", type: "module", exports: "./index.js" })
    place.write(
      `${folder}/index.js`,
      `export const plugin = {
        kind: "discovery", key: "book", plain: 2, announces: false, open: () => ({ list: () => [] }),
        options: { page: { type: "text", description: "The page of the book." } }
      }`
    )
    symlinkSync(
      fileURLToPath(new URL("..", import.meta.url)),
      join(place.folder, "global/node_modules/@gc/cli"),
      "junction"
    )
  })
  afterAll(() => place.close())

  const output = async (...args: Array<string>): Promise<string> => {
    const link = join(place.folder, "global/node_modules/@gc/cli/src/bin.ts")
    const env = { HOME: place.home, GC_COOKIE: `hex:${"5a".repeat(32)}` }
    const { code, stderr, stdout } = await new Child(node(link, ...args), { cwd: place.folder, env }).ended
    assert.strictEqual(code, 0, stderr)
    return stdout
  }

  it("loads a package beside the link that the configuration names", async () => {
    const file = place.write("book.json", { cluster: "orders", discovery: { book: { page: "seven" } } })
    assert.include(await output("config", "check", file), "seven")
  })

  it("counts a package beside the link among the installed ones", async () => {
    assert.include(await output("config", "schema"), "The page of the book.")
  })
})
