/** Parses the Mermaid diagrams of all documents. GitHub shows an error in place of one that does not parse. */
import mermaid from "mermaid"
import assert from "node:assert/strict"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, it } from "node:test"
import { root } from "../../../bootstrap.mjs"

const isOutput = (path) => /(?:^|\/)(?:node_modules|dist)$/.test(path)

const diagrams = globSync("**/*.md", { cwd: root, exclude: isOutput }).flatMap((file) => {
  const blocks = readFileSync(join(root, file), "utf8").matchAll(/^ *```mermaid\n(.*?)^ *```$/gms)
  return Array.from(blocks, ([, text], index) => ({ name: `${file}, diagram ${index + 1}`, text }))
})

await describe("the Mermaid diagrams", () => {
  void it("number at least one, so the search for them works", () => assert.ok(diagrams.length > 0))

  for (const { name, text } of diagrams) void it(`${name} parses`, () => mermaid.parse(text))

  void it("fail this check if a label is not closed", () =>
    assert.rejects(mermaid.parse('flowchart LR\n  a["web-1" --- b'), /Unclosed node label/))
})
