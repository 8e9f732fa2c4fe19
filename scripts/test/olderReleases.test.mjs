import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, it } from "vitest"
import { capabilities } from "../../packages/core/src/protocol/wire/identity.ts"
import { root } from "../bootstrap.mjs"

const read = (file) => readFileSync(join(root, file), "utf8")

const [, section] = read("docs/internals/architecture.md").split("## Older releases\n")

const namesIn = (text) => [...text.matchAll(/`(\w+)`/g)].map(([, name]) => name)

/** The code stands in parentheses. */
const code = [...section.matchAll(/\((`[^)]+`)\)/g)].flatMap(([, names]) => namesIn(names))

describe("the list of code for older releases in docs/internals/architecture.md", () => {
  it("has every capability by which newer nodes differ from older ones", () => {
    const { observer: _, ...others } = capabilities
    expect(namesIn(section)).toEqual(expect.arrayContaining(Object.keys(others)))
  })

  it("names only code that exists", () => {
    const sources = globSync("packages/*/src/**/*.ts", { cwd: root }).map(read).join("\n")
    const words = new Set(sources.match(/\w+/g))
    expect(code.length).toBeGreaterThan(10)
    expect(code.filter((name) => !words.has(name))).toEqual([])
  })
})
