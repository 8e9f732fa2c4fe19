import * as Result from "effect/Result"
import type { ListPlugin, RegistryOption, RegistryPlugin } from "./pluginTypes.ts"
import * as Field from "../../options/Field.ts"
import { optionSentence, withReason, type WrongOption } from "../../options/internal/optionSentence.ts"
import { isRecord, show } from "../../options/internal/optionValues.ts"
import { defaultTimeout, leases } from "./registry.ts"

/** The timing options that gc adds to every list plugin's own options. */
const listTimes = (timed = "lookup") => ({
  interval: Field.positiveDuration({
    description: "How often to look up the peers. The actual interval varies by up to 20% either way.",
    otherwise: "the cluster's `refreshInterval`"
  }),
  timeout: Field.positiveDuration({ description: `How long one ${timed} may take.`, default: defaultTimeout })
})

/** The timing options that gc adds to every registry plugin's own options. */
const registryTimes = () => ({
  lease: Field.positiveDuration({
    description:
      "How long a node stays listed after it last announced itself. With a shorter lease, crashed nodes are " +
      "removed sooner.",
    expected: 'a duration from 1 second to 1 day, such as "15 seconds"',
    ...leases
  }),
  ...listTimes("lookup or announcement")
})

/** The settings of a list plugin, with defaults applied. The type only shows gc's options, not the plugin's own. */
export type ListSettings = Field.Values<ReturnType<typeof listTimes>>

/** The settings of a registry plugin, with defaults applied. The type only shows gc's options, not the plugin's own. */
export type RegistrySettings = Field.Values<ReturnType<typeof registryTimes>>

const fieldOf = ({ default: fallback, description, otherwise, type }: RegistryOption): Field.Field => {
  const about = {
    description,
    ...(fallback === undefined ? otherwise !== undefined && { otherwise } : { default: fallback as never })
  }
  if (type === "integer") return Field.integer({ ...about, minimum: 0 })
  if (type === "flag") return Field.flag(about)
  return type === "secret" ? Field.secret(about) : Field.text(about)
}

const ownFields = ({ options }: RegistryPlugin | ListPlugin): Field.Fields =>
  Object.fromEntries(Object.entries(options).map(([key, each]) => [key, fieldOf(each)]))

/** Returns all options of a list plugin: its own, and gc's. The plugin must have passed `wrongFieldOf`. */
export const listOptionsOf = (plugin: ListPlugin): Field.Struct<ReturnType<typeof listTimes>> =>
  Field.struct({ ...ownFields(plugin), ...listTimes() })

/** Returns all options of a registry plugin: its own, and gc's. The plugin must have passed `wrongFieldOf`. */
export const registryOptionsOf = (plugin: RegistryPlugin): Field.Struct<ReturnType<typeof registryTimes>> =>
  Field.struct({ ...ownFields(plugin), ...registryTimes() })

export const isList = (plugin: object): plugin is ListPlugin => "announces" in plugin && plugin.announces === false

const isText = (value: unknown): boolean => typeof value === "string" && value !== ""

const wrong = (key: string, value: unknown, expected: string): WrongOption => ({ key, value: show(value), expected })

const optionProblem = (key: string, option: unknown): WrongOption | undefined => {
  if (!isRecord(option)) return wrong(key, option, 'an object such as { type: "text", description: "…" }')
  const { default: fallback, description, otherwise, type } = option
  if (!["text", "secret", "integer", "flag"].some((each) => each === type))
    return wrong(`${key}.type`, type, '"text", "secret", "integer" or "flag"')
  if (!isText(description)) return wrong(`${key}.description`, description, "a sentence that explains the option")
  if (otherwise !== undefined && !isText(otherwise))
    return wrong(`${key}.otherwise`, otherwise, 'a string that says what happens without the option, such as "none"')
  if (fallback === undefined) return undefined
  if (type === "secret")
    return wrong(`${key}.type`, type, 'another type, because a secret has no default; use "otherwise"')
  const read = fieldOf(option as unknown as RegistryOption).read(fallback, `${key}.default`)
  if (Result.isSuccess(read)) return undefined
  return { ...read.failure, expected: withReason(read.failure.expected, read.failure.why) }
}

/** Returns the first field of a plugin that is wrong. `name` is what the message calls the plugin. */
export const wrongFieldOf = (plugin: unknown, name: string): WrongOption | undefined => {
  if (!isRecord(plugin)) return wrong(name, plugin, "an object such as { kind, key, plain: 2, options, open }")
  const { key, kind, open, options, plain } = plugin
  if (plain !== 2) return wrong(`${name}.plain`, plain, "2, the version of the interface for registries")
  if (kind !== "discovery") return wrong(`${name}.kind`, kind, '"discovery"')
  if (!isText(key)) return wrong(`${name}.key`, key, "the name under which the discovery is configured")
  const operations = isList(plugin) ? "{ list }" : "{ announce, withdraw, list }"
  if (typeof open !== "function") return wrong(`${name}.open`, open, `a function that returns ${operations}`)
  if (!isRecord(options)) return wrong(`${name}.options`, options, "an object that describes each option, or {}")
  const reserved = ["package", ...Object.keys(registryTimes())]
  return Object.entries(options)
    .map(([option, about]) =>
      reserved.includes(option)
        ? wrong(`${name}.options.${option}`, about, "no such option, because gc reserves its name")
        : optionProblem(`${name}.options.${option}`, about)
    )
    .find((problem) => problem !== undefined)
}

/** Returns an error message for the first invalid field of a plugin, or `undefined` if the plugin is valid. */
export const problemOf = (plugin: unknown, name: string): string | undefined => {
  const field = wrongFieldOf(plugin, name)
  return field && optionSentence(field)
}
