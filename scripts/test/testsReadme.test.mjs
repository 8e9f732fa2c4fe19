import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, it } from "vitest"
import { root } from "../bootstrap.mjs"

it("tests/README.md has a complete row for each folder of tests/, and for no other", () => {
  const folders = readdirSync(join(root, "tests"), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !/^(\.|node_modules$)/.test(entry.name))
    .map(({ name }) => name)
  const page = readFileSync(join(root, "tests/README.md"), "utf8")
  const rows = page.matchAll(/^\| `([\w-]+)` \| [^|]+\? \| `npm [^|]+ \| \d+ \| [^|]+ \|$/gm)
  expect(new Set(Array.from(rows, ([, folder]) => folder))).toEqual(new Set(folders))
})
