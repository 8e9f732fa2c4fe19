import { assert, describe, it } from "vitest"
import { quotationsIn, read } from "../../../tests/harness/src/markdown.ts"

const bare = (code: string) => code.replaceAll(/\s+/g, "")

const pages = ["guides/write-a-discovery", "guides/publish-a-discovery"]

/** The quotations in those pages, with their files. */
const excerpts = pages.flatMap((page) => quotationsIn(read(`docs/${page}.md`)))

describe("the guide to discovery packages", () => {
  it("quotes code from the packages", () => {
    assert.isNotEmpty(excerpts)
    for (const { code, file } of excerpts) assert.include(bare(read(file)), bare(code), file)
  })

  it("shows the same cloud discovery that is tested with the conformance suite", () => {
    const bodyOf = (text: string) =>
      bare(/^ {2}key: "cloud",.*?^ {2}\}\)$/ms.exec(text)?.[0].replace(/\) as .*/, ")") ?? "")
    const tested = read("packages/testkit/test/cloud.suite.long.test.ts")
    assert.include(bodyOf(tested), "announces:false")
    assert.strictEqual(bodyOf(read("docs/guides/write-a-discovery.md")), bodyOf(tested))
  })
})
