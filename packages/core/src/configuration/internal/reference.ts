import type { ReferenceRow } from "../Configuration.ts"
import type { Plugins } from "../../plugin/Plugin.ts"
import { defaultOf, descriptionOf, isRequired } from "./fileForms.ts"
import { variablesOf } from "./environment.ts"

const format = (value: unknown): string | undefined =>
  value === undefined || typeof value === "string" ? value : JSON.stringify(value)

/** Lists all options with their keys in the file and their variables. */
export const referenceOf = (plugins: Plugins): ReadonlyArray<ReferenceRow> =>
  variablesOf(plugins).map(({ field, name, path }) => ({
    key: path.join("."),
    environment: name,
    expected: field.expected,
    default: format(defaultOf(field)),
    description: descriptionOf(field),
    required: !isEntry(path) && isRequired(field)
  }))

const isEntry = (path: ReadonlyArray<string>): boolean =>
  path.length === 2 && ["transport", "discovery", "resolver"].includes(path[0] ?? "")
