import { fileIn, firstCodeIn, sectionIn } from "@gc/harness/markdown"
import { existsSync, globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

const docs = fileURLToPath(new URL("../../../../docs/deploy/", import.meta.url))
const pages = globSync(["several-machines.md", "platforms/*.md"], { cwd: docs })
  .map((page) => readFileSync(join(docs, page), "utf8"))
  .join("\n")

/**
 * Returns a file for readers to copy: one of `docs/deploy/platforms`, or the code that follows its name and a colon on one
 * of the pages.
 */
export const fileOf = (name: string): string => {
  const file = join(docs, "platforms", name)
  return existsSync(file) ? readFileSync(file, "utf8") : fileIn(pages, name)
}

/** Returns the environment variables in the first shell block of a platform's section. */
export const variablesOf = (platform: string): Readonly<Record<string, string>> => {
  const block = firstCodeIn(sectionIn(pages, `## ${platform}`), "sh")
  return Object.fromEntries(Array.from(block.matchAll(/^(\w+)=(.*)$/gm), ([, key = "", value = ""]) => [key, value]))
}
