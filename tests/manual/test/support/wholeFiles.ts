import { join } from "node:path"
import { blocksIn, documents, read } from "@gc/harness/markdown"

/** Returns the name under which the paragraph before a block tells the reader to save it. */
const savedAs = (before: string): string | undefined => {
  const paragraph =
    before
      .replace(/<!--.*-->\n$/, "")
      .trimEnd()
      .split("\n\n")
      .at(-1) ?? ""
  return /\bsave\b.*?\bas\s`([\w.-]+\.[cm]?[jt]s)`/is.exec(paragraph)?.[1]
}

/**
 * The files that a reader gets from the documents, in a folder for each page, so that the files of one page can import each other.
 * They are the blocks that the page says to save, the TypeScript blocks that have an import, and all blocks with a plain `ts` fence.
 * Every other block is an excerpt.
 */
export const wholeFiles: ReadonlyArray<{ readonly name: string; readonly code: string }> = documents.flatMap(
  (document) =>
    blocksIn(read(document)).flatMap(({ before, code, language, quotes }) => {
      if (!["ts", "typescript", "js"].includes(language)) return []
      const isModule = (language === "ts" && quotes === undefined) || (language !== "js" && /^ *import /m.test(code))
      const file = savedAs(before) ?? (isModule ? `line-${before.split("\n").length}.ts` : undefined)
      return file === undefined ? [] : [{ name: join(document, file), code }]
    })
)
