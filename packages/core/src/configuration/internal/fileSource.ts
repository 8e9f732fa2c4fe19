import * as Effect from "effect/Effect"
import type { Input } from "../Configuration.ts"
import {
  ConfigurationError,
  FileMalformed,
  FileUnreadable,
  type Problem,
  ValuesInvalid
} from "../../errors/ConfigurationError.ts"
import { absolute, directoryOf, readBounded } from "../../os/internal/files.ts"
import { shownPath } from "../../os/internal/pathOrSecret.ts"
import { decodeText } from "../../options/internal/fileText.ts"
import { trimText } from "../../options/internal/freeText.ts"
import { wrapped } from "../../options/internal/optionKeys.ts"
import { type Environment, type Variable } from "./environment.ts"
import { kindOrMissing, maxDepth, type Path, valuesInvalid } from "./problems.ts"

/** An object of the configuration file, with any keys. */
export type Tree = Readonly<Record<string, unknown>>

/** The options of a configuration file or object. */
export interface Source {
  /** The absolute path, `"the configuration"` for an object, or `"the environment"`. */
  readonly name: string
  readonly tree: Tree
  readonly problems: ReadonlyArray<Problem>
  /** What to warn about if a node starts from this source. */
  readonly warnings: ReadonlyArray<string>
  /** The directory for relative paths. `undefined` is the working directory. */
  readonly directory: string | undefined
  /** The mode of the file, if other users can read it. */
  readonly exposedMode: number | undefined
  /**
   * Whether the configuration comes only from environment variables, so that errors name a missing option by its
   * variable.
   */
  readonly isEnvironment: boolean
  /**
   * The reason to log if neither this source nor any variable sets an option. It is `undefined` for an object, which
   * counts as a configuration even if it is empty.
   */
  readonly whyEmpty: string | undefined
  /** The path of the file as a message may show it, if that file doesn't exist. */
  readonly missingFile?: string
}

const emptyTree: Tree = Object.create(null)

const theEnvironment: Source = {
  name: "the environment",
  tree: emptyTree,
  problems: [],
  warnings: [],
  directory: undefined,
  exposedMode: undefined,
  isEnvironment: true,
  whyEmpty: "no configuration file was specified"
}

/** Variables can take the place of a missing file, because some apps only have theirs in development. It may have restricted access, though. */
const missingFile = (path: string): Source => ({
  ...theEnvironment,
  whyEmpty: `${path} does not exist`,
  missingFile: path,
  warnings: [
    `${path} does not exist, so this node only uses environment variables and defaults; add the file, or if your app doesn't need one, call join() without a path or use Cluster.layerEnvironment`
  ]
})

export const isTree = (value: unknown): value is Tree =>
  typeof value === "object" && value !== null && !Array.isArray(value)

/**
 * The maximum size of a configuration object, as `sizeOf` measures it. Shared or circular references could otherwise
 * make copying it take for ever.
 */
const maxObjectSize = 4_000_000

const sizeOf = (value: unknown): number => {
  if (typeof value === "string") return 64 + value.length
  // Each element of a typed array would become a key.
  if (ArrayBuffer.isView(value)) return 64 + 64 * value.byteLength
  return 64 + (Array.isArray(value) ? value.length : 0)
}

/** Reads an object. Keys with the value `undefined` are absent. */
const sourceOfObject = (given: object): Effect.Effect<Source, ConfigurationError> => {
  const name = "the configuration"
  if (!isTree(given)) {
    const expected = 'an object such as { cluster: "orders" }'
    const reason = new ValuesInvalid({
      source: name,
      problems: [{ key: "configuration", value: kindOrMissing(given), expected }]
    })
    return Effect.fail(new ConfigurationError({ reason }))
  }
  const problems: Array<Problem> = []
  let room = maxObjectSize
  const copy = (value: unknown, path: ReadonlyArray<string>): unknown => {
    const refuse = (value: string, expected: string): undefined => {
      if (problems.length === 0) problems.push({ key: path.slice(0, 8).join(".") || "configuration", value, expected })
    }
    if ((room -= sizeOf(value)) < 0) return refuse("too large", "a configuration that would fit into a file")
    if (typeof value !== "object" || value === null) return value
    if (path.length > maxDepth)
      return refuse(`nested more than ${maxDepth} levels deep`, "an object without circular references")
    if (Array.isArray(value)) return value.map((each, index) => copy(each, [...path, String(index)]))
    const wrapper = wrapped(value, name)
    if (wrapper !== undefined) return refuse(wrapper.value, wrapper.expected)
    const entries = Object.entries(value).filter(([, each]) => each !== undefined)
    const tree: Record<string, unknown> = Object.create(null)
    for (const [key, each] of entries) tree[key] = copy(each, [...path, key])
    return tree
  }
  const tree = (copy(given, []) ?? {}) as Tree
  // The copy lacks what was refused, so checking it would report options as missing that the app has set.
  if (problems.length > 0) return Effect.fail(valuesInvalid(name, problems))
  return Effect.succeed({
    ...theEnvironment,
    name,
    tree,
    isEnvironment: false,
    whyEmpty: undefined
  })
}

/** Reads a file or an object. A missing file is an empty source. */
export const readSource = Effect.fnUntraced(function* (given: Input): Effect.fn.Return<Source, ConfigurationError> {
  if (given === undefined) return theEnvironment
  if (typeof given !== "string") return yield* sourceOfObject(given)
  const path = absolute(trimText(given))
  const shown = shownPath(trimText(given))
  const unreadable = (detail: string, remedy: string) =>
    new ConfigurationError({ reason: new FileUnreadable({ path: shown, detail, remedy }) })
  const malformed = (line: number, column: number, detail: string) =>
    new ConfigurationError({ reason: new FileMalformed({ path, line, column, detail }) })
  const from = { ...theEnvironment, name: path, directory: directoryOf(path) }
  const file = readBounded(path)
  if (file._tag !== "Read" && trimText(given).startsWith("{"))
    return yield* unreadable("it is JSON instead of a path", "save the text in a file, or parse it and pass the object")
  if (file._tag === "Missing") return missingFile(shown)
  if (file._tag === "Failed")
    return yield* unreadable(file.detail, "use a file of at most 1 MiB that this process is allowed to read")
  // An app that passes an object or only sets variables doesn't load the parser.
  const { readJsonc } = yield* Effect.promise(() => import("./jsonc.ts"))
  // The decoder only drops one byte-order mark, and `iconv` adds a second when it converts a file that has one.
  const read = readJsonc((yield* decodeText(file.bytes)).replace(/^\ufeff/, ""))
  if (read._tag === "Malformed") return yield* malformed(read.line, read.column, read.detail)
  if (read._tag === "Empty") return { ...from, whyEmpty: `${path} is empty` }
  if (!isTree(read.value))
    return yield* malformed(1, 1, "expected a single object, { … }, that contains the configuration")
  return {
    ...from,
    tree: read.value,
    problems: read.duplicates,
    exposedMode: file.isExposed ? file.mode : undefined,
    isEnvironment: false,
    whyEmpty: `${path} contains no settings`
  }
})

/** Copies a tree with another value at a path. */
const put = (tree: unknown, [key, ...rest]: ReadonlyArray<string>, value: unknown): unknown => {
  if (key === undefined) return value
  const copy: Record<string, unknown> = Object.assign(Object.create(null), isTree(tree) ? tree : undefined)
  copy[key] = put(copy[key], rest, value)
  return copy
}

/** Options that exclude each other. A variable for one removes the other from the file. */
export const exclusiveOptions: ReadonlyArray<readonly [string, string]> = [
  ["cookie", "cookieFile"],
  ["refreshInterval", "refresh_interval_ms"]
]

/** Merges the variables into the file. `variableAt` returns the variable that set the value at a path. */
export const overlay = (
  tree: Tree,
  environment: Environment
): { readonly tree: Tree; readonly variableAt: (path: Path) => string | undefined } => {
  const origins = new Map<string, Variable>()
  let result: unknown = tree
  for (const { value, variable } of environment.values) {
    result = put(result, variable.path, value)
    origins.set(variable.path.join("."), variable)
  }
  const merged: Record<string, unknown> = Object.assign(Object.create(null), result)
  for (const [first, second] of exclusiveOptions) {
    for (const [one, other] of [
      [first, second],
      [second, first]
    ] as const) {
      if (origins.has(one) && !origins.has(other)) delete merged[other]
    }
  }
  return {
    tree: merged,
    variableAt: (path) => {
      for (let length = path.length; length > 0; length--) {
        const found = origins.get(path.slice(0, length).map(String).join("."))
        if (found !== undefined) return [found.name, ...path.slice(length).map(String)].join(".")
      }
      return undefined
    }
  }
}
