/** Finds the modules of Effect that a module of gc imports. */
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, resolve } from "node:path"
import { rivals } from "../builds.ts"

/** Imports and re-exports of values. */
const statement = /^(?:import|export)\s+(?!type\b)(?:[\w\s,*{}$]+?\sfrom\s+)?["']([^"']+)["']/gm

/** The modules of Effect that these modules import, directly or through other files of gc. Dynamic imports do not count. */
export const effectModules = (entries: ReadonlyArray<string>, folder = rivals): ReadonlyArray<string> => {
  const from = createRequire(resolve(folder, "package.json"))
  const waiting = entries.map((entry) => from.resolve(entry))
  const [seen, modules] = [new Set(waiting), new Set<string>()]
  for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
    const require = createRequire(file)
    for (const [, specifier = ""] of readFileSync(file, "utf8").matchAll(statement)) {
      if (specifier.startsWith("effect/")) modules.add(specifier)
      if (!specifier.startsWith(".") && !specifier.startsWith("@gc/")) continue
      const next = specifier.startsWith(".") ? resolve(dirname(file), specifier) : require.resolve(specifier)
      if (seen.has(next)) continue
      seen.add(next)
      waiting.push(next)
    }
  }
  return [...modules].sort()
}
