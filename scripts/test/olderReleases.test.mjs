import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { capabilities } from "../../packages/core/src/protocol/wire/identity.ts"
import { root } from "../shared/bootstrap.mjs"
import { tablesIn } from "../measurements/tables.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")

const [, section] = read("docs/internals/architecture.md").split("## Older releases\n")
const [[, ...byCapability], [, ...others]] = tablesIn(section)

const namesIn = (text) => [...text.matchAll(/`(\w+)`/g)].map(([, name]) => name)

describe("the tables about older releases in docs/internals/architecture.md", () => {
  it("list every capability by which newer nodes differ from older ones", () => {
    const { observer: _, ...newer } = capabilities
    expect(new Set(byCapability.flatMap(([names]) => namesIn(names)))).toEqual(new Set(Object.keys(newer)))
  })

  it("name only code that exists", () => {
    const code = [...byCapability, ...others].flatMap((row) => namesIn(row.at(-1)))
    const sources = globSync("packages/*/src/**/*.ts", { cwd: root }).map(read).join("\n")
    const words = new Set(sources.match(/\w+/g))
    expect(code.length).toBeGreaterThan(10)
    expect(code.filter((name) => !words.has(name))).toEqual([])
  })
})
