import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath, pathToFileURL } from "node:url"
import type { Mutant } from "./mutants.ts"
import type { Protocol } from "./types.ts"

/** A copy of the protocol with one fault. */
export interface Mutated {
  /** The module to import. */
  readonly module: string
  readonly dispose: () => void
}

const source = fileURLToPath(import.meta.resolve("@gc/core/protocol")).replace(/index\.[jt]s$/, "")

/** Returns the text of each file that a mutant changes, by its path. Throws unless each text to replace occurs exactly once. */
export const changedFiles = ({ changes, name }: Pick<Mutant, "changes" | "name">): ReadonlyMap<string, string> => {
  const texts = new Map<string, string>()
  for (const { file, find, replace } of changes) {
    const parts = (texts.get(file) ?? readFileSync(join(source, file), "utf8")).split(find)
    const places = parts.length - 1
    if (places !== 1) throw new Error(`mutant ${name}: ${file} has the text to replace ${places} times: ${find}`)
    texts.set(file, parts.join(replace))
  }
  return texts
}

/** Writes a copy of the protocol with the changes of a mutant into a temporary folder. */
export const mutate = (mutant: Mutant): Mutated => {
  const texts = changedFiles(mutant)
  const folder = mkdtempSync(join(tmpdir(), "gc-mutant-"))
  cpSync(source, folder, { recursive: true })
  for (const [file, text] of texts) writeFileSync(join(folder, file), text)
  return {
    module: pathToFileURL(join(folder, "index.ts")).href,
    dispose: () => rmSync(folder, { recursive: true, force: true })
  }
}

/** Loads the protocol from a module, or the real one. */
export const loadProtocol = async (module: string | undefined): Promise<Protocol> =>
  (await import(/* @vite-ignore */ module ?? "@gc/core/protocol")) as Protocol
