import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

export const root = fileURLToPath(new URL("../../..", import.meta.url))

/** A block of code in a document, with the text around it. */
export interface Snippet {
  /** A file name made of the document's path and the block's number, such as `docs_install_md_1.ts`. */
  readonly name: string
  readonly document: string
  readonly code: string
  readonly before: string
  readonly after: string
}

export const documents = globSync(["README.md", "docs/**/*.md", "packages/*/{README,AGENTS}.md"], { cwd: root })

/** The blocks of all documents whose fence names this language. */
export const snippetsIn = (language: string): ReadonlyArray<Snippet> =>
  documents.flatMap((document) => {
    const text = readFileSync(join(root, document), "utf8")
    const blocks = text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, "gms"))
    return Array.from(blocks, ({ 1: code = "", index }, number) => ({
      name: `${document.replaceAll(/[^A-Za-z0-9-]+/g, "_")}_${number + 1}.${language}`,
      document,
      code,
      before: text.slice(0, index),
      after: text.slice(index + code.length)
    }))
  })

/** The TypeScript snippets of all documents. */
export const snippets = snippetsIn("ts")

/** The code of a document's blocks in one language, in the order of the page. */
export const codeOf = (document: string, language: string): ReadonlyArray<string> =>
  snippetsIn(language).flatMap((snippet) => (snippet.document === document ? [snippet.code] : []))

/** Applies a `diff` block, in which each run of `-` lines is followed by the `+` lines that replace it. Throws if it does not apply. */
export const patched = (code: string, diff: string): string => {
  const hunks = Array.from(diff.matchAll(/^((?:-.*\n)+)((?:\+.*\n)*)/gm))
  if (hunks.length === 0) throw new Error(`the diff changes nothing:\n${diff}`)
  return hunks.reduce((text, [, removed = "", added = ""]) => {
    const [from = "", to = ""] = [removed, added].map((lines) => lines.replaceAll(/^./gm, ""))
    if (!text.includes(from)) throw new Error(`the diff removes lines that the program does not contain:\n${from}`)
    return text.replace(from, () => to)
  }, code)
}

/** The README's Effect program after its `diff`, which prepares it for several machines. */
export const membersWithDns = (): string =>
  patched(codeOf("README.md", "ts")[0] ?? "", codeOf("README.md", "diff")[0] ?? "")
