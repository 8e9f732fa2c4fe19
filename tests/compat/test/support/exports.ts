/**
 * Checks that the packages still have every command, entry point and runtime name that `exports.json` lists, including the members of
 * namespaces and plain objects. It prints `compat ok`, or else what is missing. It also runs in a project that has installed the packages.
 *
 * `node exports.ts` checks everything, and `--except ENTRY` leaves out an entry point that this project cannot load. For a release,
 * `--add` adds the new names, and removes none.
 */
import { readFileSync, writeFileSync } from "node:fs"
import { parseArgs } from "node:util"
import { isModuleNamespaceObject } from "node:util/types"

/** Lists of names, each separated by spaces. */
type Lists = Record<string, string>

interface Released {
  /** The commands of each package. */
  readonly commands: Lists
  /** For each entry point, its exports under the key `""`, and the members of an export under its name. */
  readonly entries: Record<string, Lists>
}

interface Manifest {
  readonly bin?: object
  readonly dependencies?: object
  readonly exports: Readonly<Record<string, unknown>>
  readonly publishConfig?: { readonly bin?: object }
}

const { values: flags } = parseArgs({ options: { add: { type: "boolean" }, except: { type: "string" } } })

const readJson = <A>(url: URL): A => JSON.parse(readFileSync(url, "utf8")) as A

const file = new URL("../../exports.json", import.meta.url)
const { commands, entries } = readJson<Released>(file)

const words = (list = ""): ReadonlyArray<string> => list.split(" ").filter((word) => word !== "")

const manifestOf = (name: string): Manifest => readJson(new URL(import.meta.resolve(`${name}/package.json`)))

const commandsOf = ({ bin, publishConfig }: Manifest): ReadonlyArray<string> =>
  Object.keys({ ...bin, ...publishConfig?.bin })

const load = (entry: string): Promise<Readonly<Record<string, unknown>>> =>
  import(entry, entry.endsWith(".json") ? { with: { type: "json" } } : undefined)

/** Whether the members of a value are part of the API. Those of Effect's data types, which have keys with `~`, are not. */
const isNamespace = (value: unknown): value is object =>
  isModuleNamespaceObject(value) ||
  (typeof value === "object" &&
    value !== null &&
    Object.getPrototypeOf(value) === Object.prototype &&
    !Object.keys(value).some((key) => key.startsWith("~")))

const add = (lists: Lists, key: string, names: ReadonlyArray<string>): void => {
  if (key === "" || names.length > 0) lists[key] = [...new Set([...words(lists[key]), ...names])].toSorted().join(" ")
}

/** Whether an entry point may change in any release, and is therefore never recorded. */
const mayChange = (entry: string): boolean => entry === "@gc/core/protocol" || entry.startsWith("@gc/core/unstable/")

const addPackage = async (name: string): Promise<void> => {
  const manifest = manifestOf(name)
  add(commands, name, commandsOf(manifest))
  for (const [path, target] of Object.entries(manifest.exports)) {
    const entry = name + path.slice(1)
    if (target === null || mayChange(entry)) continue
    const module = await load(entry)
    const lists = (entries[entry] ??= {})
    // A name that begins with "unstable" is only meant for gc's own packages.
    const names = Object.keys(module).filter((each) => !each.startsWith("unstable"))
    add(lists, "", names)
    if (entry.endsWith(".json")) continue
    for (const [owner, value] of Object.entries(module)) if (isNamespace(value)) add(lists, owner, Object.keys(value))
  }
}

if (flags.add === true) {
  const { dependencies = {} } = readJson<Manifest>(new URL("../../package.json", import.meta.url))
  for (const name of Object.keys(dependencies)) if (name.startsWith("@gc/")) await addPackage(name)
  const lines = Object.keys(entries)
    .toSorted()
    .map((entry) => `${JSON.stringify(entry)}:${JSON.stringify(entries[entry])}`)
  writeFileSync(file, `{"commands":${JSON.stringify(commands)},"entries":{\n${lines.join(",\n")}\n}}\n`)
}

const missing = Object.entries(commands).flatMap(([name, list]) =>
  words(list)
    .filter((command) => !commandsOf(manifestOf(name)).includes(command))
    .map((command) => `the command ${command} of ${name}`)
)
for (const [entry, lists] of Object.entries(entries)) {
  if (entry === flags.except) continue
  const module = await load(entry)
  for (const [owner, list] of Object.entries(lists)) {
    const holder = Object(owner === "" ? module : module[owner]) as object
    const absent = words(list).filter((name) => !(name in holder))
    missing.push(...absent.map((name) => `${owner === "" ? name : `${owner}.${name}`} of ${entry}`))
  }
}

for (const what of missing) process.stderr.write(`${what} is missing, although it has been released\n`)
if (missing.length === 0) process.stdout.write("compat ok\n")
else process.exitCode = 1
