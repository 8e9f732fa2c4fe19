/**
 * Compiles the programs of the processes to JavaScript, next to their imports. A process that strips types itself loads more slowly, and
 * keeps the memory of the compiler.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { stripTypeScriptTypes } from "node:module"
import { basename, join } from "node:path"

/** Relative imports. All compiled programs are in one folder. */
const relative = /(from\s+")(?:[^"]*\/)?([^"/]+)\.ts(")/g

/** Strips types, without the warning that this function of Node is experimental. */
const strip = (text: string): string => {
  const { emitWarning } = process
  process.emitWarning = () => {}
  try {
    return stripTypeScriptTypes(text)
  } finally {
    process.emitWarning = emitWarning
  }
}

const done = new Map<string, string>()

/** Compiles a program and its relative imports, and returns the path. The program imports the build of gc in `home`. */
export const compiled = (program: string, home: string): string => {
  const folder = join(home, "node_modules", ".gc-cluster")
  const key = join(folder, program)
  const known = done.get(key)
  if (known !== undefined) return known
  const text = strip(readFileSync(program, "utf8"))
  const file = join(folder, `${basename(program, ".ts")}.mjs`)
  done.set(key, file)
  for (const [, specifier = ""] of text.matchAll(/from\s+"(\.[^"]*\.ts)"/g)) {
    compiled(join(program, "..", specifier), home)
  }
  mkdirSync(folder, { recursive: true })
  writeFileSync(file, text.replaceAll(relative, "$1./$2.mjs$3"))
  return file
}
