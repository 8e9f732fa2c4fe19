/**
 * Checks the facts that moving code can change while every import still works: the key of each service, the tag and fields of each
 * error, that a class with several names stays one class, and the published import paths. `identities.txt` has a line of words for each.
 * It prints `compat ok`, or else what was lost. It also runs in a project that has installed the packages.
 *
 * `node identities.ts` checks everything. For a release, and after `exports.ts`, `--add` adds the new words, and removes none.
 */
import { isKey } from "effect/Context"
import { existsSync, readFileSync, writeFileSync } from "node:fs"

type Line = ReadonlyArray<string>
type Namespace = Readonly<Record<string, unknown>>
type Targets = Readonly<Record<string, string | { readonly require?: unknown } | null>>

interface Manifest {
  readonly exports: Targets
  readonly publishConfig?: { readonly exports?: Targets }
}

/** A class. Those of Effect's Schema have an identifier and fields. */
interface Class {
  readonly prototype: { readonly name?: string }
  readonly identifier?: string
  readonly fields?: { readonly _tag?: { readonly ast: { readonly literal: string } } }
}

const readJson = <A>(url: URL): A => JSON.parse(readFileSync(url, "utf8")) as A

const file = new URL("../../identities.txt", import.meta.url)
const { entries } = readJson<{ readonly entries: Record<string, Record<string, string>> }>(
  new URL("../../exports.json", import.meta.url)
)

const isClass = (value: unknown): value is Class =>
  typeof value === "function" &&
  (value.prototype instanceof Error || /^class\b/.test(Function.prototype.toString.call(value)))

const factsOf = (value: unknown): Line | undefined => {
  if (isKey(value)) return ["service", `key=${value.key}`]
  if (!isClass(value)) return undefined
  const { fields, identifier, prototype } = value
  if (fields === undefined) {
    // Copies of @gc/node in one process recognise each other's errors by these symbols.
    const symbols = prototype instanceof Error ? Object.getOwnPropertySymbols(prototype) : []
    return ["class", ...symbols.flatMap((each) => Symbol.keyFor(each) ?? []).map((brand) => `brand=${brand}`)]
  }
  const { _tag, ...others } = fields
  const names = Object.keys(others).map((name) => `.${name}`)
  return ["error", `tag=${_tag?.ast.literal}`, `identifier=${identifier}`, `name=${prototype.name}`, ...names]
}

/** Returns a line for each service and class, with all the names under which it is exported. */
const linesOfValues = async (): Promise<ReadonlyArray<Line>> => {
  const lines = new Map<unknown, Line>()
  for (const [entry, owners] of Object.entries(entries)) {
    // The suites export no class, and need vitest.
    if (entry.endsWith(".json") || entry === "@gc/testkit/suites") continue
    const module = (await import(entry)) as Namespace
    for (const [owner, names] of Object.entries(owners)) {
      const holder = Object(owner === "" ? module : module[owner]) as Namespace
      for (const name of names.split(" ")) {
        const line = lines.get(holder[name]) ?? factsOf(holder[name])
        if (line !== undefined) lines.set(holder[name], [...line, `${entry}#${owner === "" ? "" : `${owner}.`}${name}`])
      }
    }
  }
  return [...lines.values()]
}

/** A checkout resolves imports by `exports`, but users get `publishConfig.exports`. */
const lineOfPackage = (name: string): Line => {
  const url = new URL(import.meta.resolve(`${name}/package.json`))
  const manifest = readJson<Manifest>(url)
  const targets = manifest.publishConfig?.exports ?? manifest.exports
  const patterns = Object.keys(targets)
    .filter((path) => path.includes("*"))
    .toSorted((a, b) => b.length - a.length)
  const targetOf = (path: string): Targets[string] | undefined =>
    targets[path in targets ? path : (patterns.find((each) => path.startsWith(each.replace(/\*.*/, ""))) ?? path)]
  const paths = Object.keys(entries)
    .filter((entry) => `${entry}/`.startsWith(`${name}/`))
    .map((entry) => `.${entry.slice(name.length)}`)
    .filter(targetOf)
  const required = paths.filter((path) => "require" in Object(targetOf(path)))
  // An editor opens the "$schema" of a configuration as a file, without asking the manifest.
  const files = paths.filter((path) => path.endsWith(".schema.json") && existsSync(new URL(path, url)))
  return [
    "package",
    name,
    ...paths,
    ...required.map((path) => `require=${path}`),
    ...files.map((path) => `file=${path}`)
  ]
}

const packages = new Set(Object.keys(entries).map((entry) => entry.split("/", 2).join("/")))
const current = [...(await linesOfValues()), ...Array.from(packages, lineOfPackage)]

/** The words of a released line that the most similar current line lacks. A class may therefore gain fields and names. */
const lostFrom = (line: Line): Line =>
  current
    .map((other) => line.filter((word) => !other.includes(word)))
    .reduce((fewest, lost) => (lost.length < fewest.length ? lost : fewest))

const broken = readFileSync(file, "utf8")
  .trimEnd()
  .split("\n")
  .map((line) => line.split(" "))
  .filter((line) => lostFrom(line).length > 0)

if (process.argv.includes("--add")) {
  const lines = [...broken, ...current].map((line) => line.join(" "))
  writeFileSync(file, `${lines.toSorted().join("\n")}\n`)
}

for (const line of broken) {
  process.stderr.write(`${line.slice(0, 2).join(" ")} has lost ${lostFrom(line).join(" ")}, which has been released\n`)
}
if (broken.length === 0) process.stdout.write("compat ok\n")
else process.exitCode = 1
