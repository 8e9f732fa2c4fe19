/** Parses the Mermaid diagrams of all documents. GitHub shows an error in place of one that does not parse. */
import mermaid from "mermaid"
import assert from "node:assert/strict"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "../../shared/bootstrap.mjs"

const isOutput = (path) => /(?:^|\/)(?:node_modules|dist)$/.test(path)

const diagrams = globSync("**/*.md", { cwd: root, exclude: isOutput }).flatMap((file) => {
  const blocks = readFileSync(join(root, file), "utf8").matchAll(/^ *```mermaid\n(.*?)^ *```$/gms)
  return Array.from(blocks, ([, text], index) => ({ name: `${file}, diagram ${index + 1}`, text }))
})

assert.ok(diagrams.length > 0)
for (const { name, text } of diagrams) await assert.doesNotReject(mermaid.parse(text), name)
