import { assert, describe, it } from "@effect/vitest"
import { readdirSync, readFileSync } from "node:fs"

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8")

const examplesIn = (path: string): Array<string> =>
  Array.from(read(path).matchAll(/^```ts\n(.*?)^```$/gms), ([, text = ""]) => text.trim())

describe("the tests in documented/", () => {
  const files = readdirSync(new URL("documented", import.meta.url)).map((name) => read(`documented/${name}`).trim())

  it("are the manual's examples of tests", () => {
    assert.sameMembers(
      ["guides/testing", "reference/plugins"]
        .flatMap((page) => examplesIn(`../../../docs/${page}.md`))
        .filter((example) => example.includes("vitest")),
      files
    )
  })

  it("include the example in the README", () => {
    const examples = examplesIn("../README.md")
    assert.isNotEmpty(examples)
    assert.includeMembers(files, examples)
  })
})
