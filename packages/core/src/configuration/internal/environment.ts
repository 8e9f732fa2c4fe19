import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import { ConfigurationError, FileUnreadable, type Problem } from "../../errors/ConfigurationError.ts"
import * as OptionKeys from "../../options/internal/optionKeys.ts"
import type { Plugins } from "../../plugin/Plugin.ts"
import { trimText } from "../../options/internal/freeText.ts"
import { unknownOption } from "../../options/internal/optionSentence.ts"
import { asFlag, asNumber } from "../../options/internal/optionValues.ts"
import { readVariable } from "../../cluster/internal/options/variables.ts"
import type { Field } from "../../options/Field.ts"
import { accepts, fieldsOf, itemOf } from "./fileForms.ts"
import { placesOf } from "./fileSchema.ts"

/** An environment variable, and the path in the file that it sets. */
export interface Variable {
  readonly name: string
  readonly path: ReadonlyArray<string>
  readonly field: Field
}

/** Converts a key to the form of a variable: `multicastTtl` to `MULTICAST_TTL`. */
export const constantCase = (key: string): string =>
  key
    .replace(/([a-z0-9])([A-Z])/g, "$1_$2")
    .replace(/[^A-Za-z0-9]+/g, "_")
    .toUpperCase()

export const environmentName = (path: ReadonlyArray<string>): string =>
  path.length === 1 && path[0] === "node" ? "GC_NODE_NAME" : `GC_${path.map(constantCase).join("_")}`

const maxDepth = 8

const variablesIn = (path: ReadonlyArray<string>, field: Field): ReadonlyArray<Variable> => [
  { name: environmentName(path), path, field },
  ...(path.length < maxDepth ? fieldsOf(field).flatMap(([name, each]) => variablesIn([...path, name], each)) : [])
]

/** Lists the environment variables for all options. The variable for an object comes before those for its fields. */
export const variablesOf = (plugins: Plugins): ReadonlyArray<Variable> =>
  placesOf(plugins).flatMap(({ field, path }) => variablesIn(path, field))

const parseJson = (text: string): { readonly value: unknown } | undefined => {
  try {
    return { value: JSON.parse(text) }
  } catch {
    return undefined
  }
}

/** The start of a list that begins with an IPv6 address in brackets, such as `[::1]:4370,web-1:4370`. JSON has no colon there. */
const bracketedAddress = /^\[[\da-f]*:[\da-f:.]*(?:%[^\]]+)?\]/i

/** Returns the number or the flag that a string stands for, if the option accepts one. */
export const scalarOf = (field: Field, text: string): boolean | number | undefined => {
  const flag = asFlag(text)
  const number = asNumber(text)
  if (accepts(field, "boolean") && typeof flag === "boolean") return flag
  return accepts(field, "number") && typeof number === "number" ? number : undefined
}

/** Converts the trimmed text of a variable to the type that its option expects. Other texts remain strings, which the option refuses. */
const parseVariable = (field: Field, text: string): { readonly value: unknown } | undefined => {
  const isJsonList = text.startsWith("[") && !bracketedAddress.test(text)
  if ((accepts(field, "object") && text.startsWith("{")) || (accepts(field, "array") && isJsonList)) {
    return parseJson(text) ?? (accepts(field, "string") ? { value: text } : undefined)
  }
  const scalar = scalarOf(field, text)
  if (scalar !== undefined) return { value: scalar }
  const item = itemOf(field)
  if (item !== undefined && (text.includes(",") || !accepts(field, "string")) && accepts(item, "string")) {
    const parts = text.split(",").map(trimText)
    return { value: parts.filter((part) => part !== "").map((part) => parseVariable(item, part)?.value) }
  }
  return { value: text }
}

/** The values of the environment variables that are set, and the errors from parsing them. */
export interface Environment {
  readonly values: ReadonlyArray<{ readonly variable: Variable; readonly value: unknown }>
  readonly problems: ReadonlyArray<Problem>
}

const unreadable = (path: string, { message }: ConfigProvider.SourceError): ConfigurationError => {
  const remedy = "check the source that the ConfigProvider reads from"
  return new ConfigurationError({ reason: new FileUnreadable({ path, detail: message, remedy }) })
}

/** Reads all variables by name. */
export const readEnvironment = (variables: ReadonlyArray<Variable>): Effect.Effect<Environment, ConfigurationError> =>
  Effect.gen(function* () {
    const values: Array<Environment["values"][number]> = []
    const problems: Array<Problem> = []
    for (const variable of variables) {
      const text = yield* Effect.mapError(readVariable(variable.name), (error) => unreadable(variable.name, error))
      if (text === undefined) continue
      const read = parseVariable(variable.field, trimText(text))
      if (read !== undefined) values.push({ variable, value: read.value })
      else
        problems.push({ key: variable.name, value: "not valid JSON", expected: `${variable.field.expected}, as JSON` })
    }
    return { values, problems }
  })

/** The names of all variables that begin with `GC_`, if the provider can list them. */
export const environmentNames: Effect.Effect<ReadonlyArray<string>, ConfigurationError> = Effect.gen(function* () {
  const provider = yield* ConfigProvider.ConfigProvider
  const found: Array<string> = []
  const visit = Effect.fnUntraced(function* (
    path: ReadonlyArray<string>
  ): Effect.fn.Return<void, ConfigProvider.SourceError> {
    const node = yield* provider.load(path)
    if (node === undefined) return
    if (node.value !== undefined && node.value !== "") found.push(path.join("_"))
    if (path.length < 4 * maxDepth) for (const key of childKeys(node)) yield* visit([...path, key])
  })
  yield* visit(["GC"])
  return found
}).pipe(Effect.mapError((error) => unreadable("the environment", error)))

const childKeys = (node: ConfigProvider.Node): ReadonlyArray<string> => {
  if (node._tag === "Record") return [...node.keys]
  return node._tag === "Array" ? Array.from({ length: Math.min(node.length, 100) }, (_, index) => String(index)) : []
}

/**
 * Matches `GC_*` variables that aren't options: gcluster's `GC_CONFIG`, and those that Kubernetes sets for a service
 * with a name such as gc-discovery.
 */
const foreign = /^GC_(?:CONFIG$|(?:TRANSPORT_|DISCOVERY_|RESOLVER_)?(?:SERVICE|PORT)(?:_|$))/

export const isForeign = (name: string): boolean => foreign.test(name)

/** The common prefix of a group, such as `GC_DISCOVERY_`. It does not count when names are compared. */
const groupPrefix = /^GC_(?:(?:TRANSPORT|DISCOVERY|RESOLVER)_)?/

/** The variables that Kubernetes sets for services such as gc-node or gc-metadata. */
const kubernetesSuffix = /_(?:SERVICE|PORT)(?:_|$)/

/** Returns the known variable that an unknown name probably means: a similar one, a longer one, or the object that contains it. */
const meantBy = (name: string, known: ReadonlyArray<string>): string | undefined => {
  const [prefix = ""] = groupPrefix.exec(name) ?? []
  const rests = known.filter((each) => each.startsWith(prefix)).map((each) => each.slice(prefix.length))
  const near = OptionKeys.nearest(name.slice(prefix.length), rests)
  if (near !== undefined) return `${prefix}${near}`
  return kubernetesSuffix.test(name)
    ? undefined
    : known.find((each) => each.startsWith(`${name}_`) || name.startsWith(`${each}_`))
}

/** An unknown variable that is probably meant for this node. */
export interface UnknownVariable {
  readonly name: string
  readonly meant: string | undefined
  /** The variable's group, such as `discovery`, if none of the app's plugins has its key. */
  readonly groupWithoutPlugin: string | undefined
}

/** Returns the unknown variables among `names`. */
export const unknownVariables = (
  names: ReadonlyArray<string>,
  known: ReadonlyArray<string>
): ReadonlyArray<UnknownVariable> =>
  names.flatMap((name) => {
    if (known.includes(name) || isForeign(name)) return []
    const meant = meantBy(name, known)
    const group = /^GC_(TRANSPORT|DISCOVERY|RESOLVER)_/.exec(name)?.[1]?.toLowerCase()
    if (meant === undefined && group === undefined) return []
    return { name, meant, groupWithoutPlugin: known.some((each) => name.startsWith(`${each}_`)) ? undefined : group }
  })

export const warningOf = ({ groupWithoutPlugin: group, meant, name }: UnknownVariable): string =>
  `the environment variable ${name} has no effect` +
  (group === undefined ? "" : `, because it is misspelt or your app hasn't passed the plugin for that ${group}`) +
  (meant === undefined ? "" : `; did you mean ${meant}?`)

/**
 * Turns a probably misspelt variable into an extra item for a configuration error, since it may be why an option is
 * missing.
 */
export const misspellingProblem = ({ meant, name }: UnknownVariable): ReadonlyArray<Problem> =>
  meant === undefined ? [] : [{ key: name, value: unknownOption, expected: meant }]
