import type { ReferenceRow } from "../Configuration.ts"
import type { Plugins } from "../../plugin/Plugin.ts"
import { defaultOf, descriptionOf, expectedOf, isOptional } from "./schemaFacts.ts"
import { variablesOf } from "./environment.ts"

const format = (value: unknown): string | undefined =>
  value === undefined || typeof value === "string" ? value : JSON.stringify(value)

/** Lists all options with their keys in the file and their variables. */
export const referenceOf = (plugins: Plugins): ReadonlyArray<ReferenceRow> =>
  variablesOf(plugins).map(({ ast, name, path }) => ({
    key: path.join("."),
    environment: name,
    expected: expectedOf(ast),
    default: format(defaultOf(ast)),
    description: descriptionOf(ast),
    required: !isEntry(path) && !isOptional(ast)
  }))

const isEntry = (path: ReadonlyArray<string>): boolean =>
  path.length === 2 && ["transport", "discovery", "resolver"].includes(path[0] ?? "")
