/** Reads the manual and the READMEs for the tests that run their code, or compare it with a file. */
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

export const root = fileURLToPath(new URL("../../..", import.meta.url))

/** Returns the text of a file. Its path starts at the root of the repository. */
export const read = (path: string): string => readFileSync(join(root, path), "utf8")

/** A block of code in a text. */
export interface Block {
  readonly language: string
  /** The path after the language in the fence, if the block quotes a file of the repository. */
  readonly quotes: string | undefined
  readonly code: string
  /** All text before the opening fence. */
  readonly before: string
  /** All text after the closing fence. */
  readonly after: string
}

/** Returns all blocks of a text. */
export const blocksIn = (text: string): ReadonlyArray<Block> =>
  Array.from(
    text.matchAll(/^ *```(\w*)(?: ([^\n]+))?\n(.*?)^ *```$/gms),
    ({ 0: whole, 1: language = "", 2: quotes, 3: code = "", index }) => ({
      language,
      quotes,
      code,
      before: text.slice(0, index),
      after: text.slice(index + whole.length)
    })
  )

const ownBlocksIn = (text: string, language: string): ReadonlyArray<Block> =>
  blocksIn(text).filter((block) => block.language === language && block.quotes === undefined)

/** Returns the code of a text's blocks in one language, without those that quote a file. */
export const codeIn = (text: string, language: string): ReadonlyArray<string> =>
  ownBlocksIn(text, language).map(({ code }) => code)

/** Returns the first of those that contains `part`. Throws if there is none. */
export const firstCodeIn = (text: string, language: string, part = ""): string => {
  const found = codeIn(text, language).find((code) => code.includes(part))
  if (found !== undefined) return found
  throw new Error(`no ${language} block contains "${part}" in the text that starts with "${text.split("\n", 1)[0]}"`)
}

/** Returns the blocks of a text that quote a file, with the paths of those files. */
export const quotationsIn = (text: string): ReadonlyArray<{ readonly file: string; readonly code: string }> =>
  blocksIn(text).flatMap(({ code, quotes }) => (quotes === undefined ? [] : [{ file: quotes, code }]))

/** Returns the code that follows the name or path of a file, and a colon. Throws if there is none. */
export const fileIn = (text: string, name: string): string => {
  const found = blocksIn(text).find(({ before }) =>
    ["`", "/"].some((start) => before.endsWith(`${start}${name}\`:\n\n`))
  )
  if (found === undefined) throw new Error(`no block follows the name ${name}`)
  return found.code
}

/** Returns a section with its subsections. The heading includes its level, as in `## Install`. Throws if there is none. */
export const sectionIn = (text: string, heading: string): string => {
  const start = text.indexOf(`\n${heading}\n`) + 1
  if (start === 0) throw new Error(`there is no section "${heading}"`)
  // A line with a single # can be a comment in a block, and a page only has one such heading.
  const next = new RegExp(`^(?=#{2,${heading.indexOf(" ")}} )`, "m")
  return text.slice(start).split(next, 1).join("")
}

/** A block of code in one of the `documents`. */
export interface Snippet extends Pick<Block, "code" | "before" | "after"> {
  /** A file name made of the document's path and the block's number, such as `docs_install_md_1.ts`. */
  readonly name: string
  readonly document: string
}

export const documents = globSync(["README.md", "docs/**/*.md", "packages/*/{README,AGENTS}.md"], { cwd: root })

/** The blocks of all documents whose fence only names this language. */
export const snippetsIn = (language: string): ReadonlyArray<Snippet> =>
  documents.flatMap((document) =>
    ownBlocksIn(read(document), language).map(({ after, before, code }, index) => ({
      name: `${document.replaceAll(/[^A-Za-z0-9-]+/g, "_")}_${index + 1}.${language}`,
      document,
      code,
      before,
      after
    }))
  )

/** The TypeScript snippets of all documents. */
export const snippets = snippetsIn("ts")

/** The code of a document's blocks in one language, in the order of the page. */
export const codeOf = (document: string, language: string): ReadonlyArray<string> => codeIn(read(document), language)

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

/** The README's Effect program with two layers from its table, which are named as their modules are, such as `Dns` and `Tcp`. */
export const membersWith = (discovery: string, transport: string): string => {
  const readme = read("README.md")
  const swap = (program: string, old: string, name: string): string => {
    const [, from, layer] = new RegExp(`^\\| \`(@gc/\\S+)\` \\| \`(${name}\\.layer.*?)\``, "m").exec(readme) ?? []
    if (layer === undefined) throw new Error(`the README's table has no layer of ${name}`)
    return program
      .replace(new RegExp(`as ${old} from .*`), `as ${name} from "${from}"`)
      .replace(new RegExp(`${old}\\.layer.*`), layer)
  }
  return swap(swap(firstCodeIn(readme, "ts"), "Epmd", discovery), "Tcp", transport)
}

/** Pairs of a discovery and a transport that cover every row of that table. */
export const readmeLayers = [
  ["Static", "Tcp"],
  ["Dns", "Ws"],
  ["Gossip", "Tcp"]
] as const
