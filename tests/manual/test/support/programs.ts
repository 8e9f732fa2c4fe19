import { globSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { root, snippets } from "@gc/harness/markdown"

/** A program in a document or in `src`, with the arguments and variables of its command. */
export interface Documented {
  /** The document and the file, or the example. */
  readonly name: string
  readonly file: string
  readonly code: string
  readonly args: ReadonlyArray<string>
  readonly env: Readonly<Record<string, string>>
}

export const isProgram = (code: string): boolean =>
  /^(Program\.run\(|const runtime = ManagedRuntime|await Effect\.run)/m.test(code)

/** Programs that need a server run in the tests of their packages. */
const needsServer = (code: string): boolean => /@effect\/sql-pg|@gc\/discovery-redis/.test(code)

/**
 * The programs in documents. If a page names the file, it also has to show the command, which may set environment variables. A program
 * without a name runs without any.
 */
export const shown: ReadonlyArray<Documented> = snippets
  // An AGENTS.md repeats the program of its README.
  .filter(({ name }) => !name.includes("_AGENTS_"))
  .filter(({ code }) => isProgram(code) && !needsServer(code))
  .map(({ after, before, code, name }) => {
    const [, file] = /`([\w-]+\.ts)`:\n\n$/.exec(before) ?? /^node ([\w-]+\.ts)/m.exec(after) ?? []
    if (file === undefined) return { name, file: "main.ts", code, args: [], env: {} }
    const [, variables] = new RegExp(String.raw`(?:\x60|^)((?:\w+=\S+ )*)node ${file}\b`, "m").exec(after) ?? []
    if (variables === undefined) throw new Error(`${name}: write the command \`node ${file}\` after the program`)
    const env = Object.fromEntries(Array.from(variables.matchAll(/(\w+)=(\S+)/g), ([, key, value]) => [key, value]))
    return { name: `${name.replace(/_\d+\.ts$/, "")} ${file}`, file, code, args: [], env }
  })

/** The programs in `src`, except one that needs a file, and one that ends by itself. */
export const examples: ReadonlyArray<Documented> = globSync("apps/examples/src/*.ts", { cwd: root })
  .map((path) => ({ file: basename(path), code: readFileSync(join(root, path), "utf8") }))
  .filter(({ code, file }) => isProgram(code) && file !== "file.ts" && file !== "two-clusters.ts")
  .map((example) => ({ ...example, name: example.file, args: [], env: {} }))
