/** Lists the public functions and methods that take arguments, from the reports in `scripts/api`. */
import { readdirSync, readFileSync } from "node:fs"

const reports = new URL("../../../scripts/api/", import.meta.url)

/** The heading of a module. A public module of core is named without the folder of its part, as apps import it. */
const section = /^\/\/ ---- @gc\/(\S+): (\w+\/(?=[A-Z]))?(\S+)/
const reexport = /^export (?:type )?\* from "\.\/(internal\/.+)\.ts"/
const holder = /^export (?:interface|declare (?:abstract )?class) (\w+)/
const exported = /^export declare const (\w+): (?:<|\((?!\))|\{$)/
const method = /^ {4}(?:(\w+)|readonly (\w+): )(?:<|\((?!\)))/

/** Returns names such as `core/Channel make` for a function, and `core/Channel Channel.send` for a method. */
export const publicFunctions = (): ReadonlySet<string> => {
  const names = new Set<string>()
  /** The public module of core that re-exports the whole of an internal file. A report lists the module first. */
  const exporters = new Map<string, string>()
  let module = ""
  let folder = ""
  let inside: string | undefined
  for (const line of readdirSync(reports).flatMap((file) => readFileSync(new URL(file, reports), "utf8").split("\n"))) {
    const [, owner, part = "", file] = section.exec(line) ?? []
    if (owner !== undefined) {
      module = exporters.get(`${owner}/${file}`) ?? `${owner}/${file}`
      folder = `${owner}/${part}`
    }
    const reexported = reexport.exec(line)?.[1]
    if (reexported !== undefined && folder.startsWith("core/")) exporters.set(folder + reexported, module)
    if (/^\w/.test(line)) inside = holder.exec(line)?.[1]
    const [, own, field] = (inside === undefined ? undefined : method.exec(line)) ?? []
    const name = exported.exec(line)?.[1] ?? ((own ?? field) && `${inside}.${own ?? field}`)
    if (name !== undefined && own !== "constructor") names.add(`${module} ${name}`)
  }
  return names
}
