/** Formats descriptions of options (packages/core/src/options/Field.ts) as rows of tables and as members of interfaces. */
import { join } from "node:path"
import { pathToFileURL } from "node:url"
import { root } from "../shared/bootstrap.mjs"
import { code } from "../reference/regions.mjs"

const width = 120

/** The fields of an export. The path `options.detector` is the object `detector` in the export `options`. */
export const fieldsIn = async (file, path) => {
  const [name, ...parts] = path.split(".")
  const { [name]: found } = await import(pathToFileURL(join(root, file)).href)
  if (found === undefined) throw new Error(`${file} exports no ${name}`)
  return parts.reduce(
    (fields, part) => fields[part].kind.struct.fields,
    (typeof found === "function" ? found() : found).fields
  )
}

const isOptional = ({ about }) => "default" in about || "otherwise" in about

const words = (kind) => kind.words.map((word) => JSON.stringify(word))

const sizes = ["bytes", "KiB", "MiB"]

/** Formats bytes in the largest unit that gives an integer. */
const sizeOf = (bytes, unit = 0) =>
  bytes % 1024 === 0 && unit + 1 < sizes.length ? sizeOf(bytes / 1024, unit + 1) : `${bytes} ${sizes[unit]}`

/** The default in Markdown, or the text that describes it. */
const defaultOf = ({ about, kind }) => {
  if (!("default" in about))
    return typeof about.otherwise === "object" ? code(inline(about.otherwise)) : about.otherwise
  if (kind._tag === "Duration") return String(about.default)
  if (typeof about.default !== "number") return code(inline(about.default))
  return /\bbytes\b/.test(about.description) ? `${about.default} (${sizeOf(about.default)})` : String(about.default)
}

/** Formats a value as code: `{ initial: "250 millis", factor: 2 }`. */
const inline = (value) => {
  if (Array.isArray(value)) return `[${value.map(inline).join(", ")}]`
  if (typeof value !== "object" || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).map(([key, each]) => `${key}: ${inline(each)}`)
  return entries.length === 0 ? "{}" : `{ ${entries.join(", ")} }`
}

/** All options of an object and of the objects in it, with their full keys. */
const flatten = (fields, prefix = "") =>
  Object.entries(fields).flatMap(([name, field]) => [
    { key: `${prefix}${name}`, field },
    ...(field.kind._tag === "Struct" ? flatten(field.kind.struct.fields, `${prefix}${name}.`) : [])
  ])

const aDuration = 'a duration such as "5 seconds", or a number of milliseconds'

/** The texts of a table, in Markdown, with a row for each option. */
export const rowsOf = (fields) =>
  flatten(fields).map(({ field, key }) => ({
    key: code(key),
    expected: field.expected === aDuration ? "a duration" : field.expected,
    get type() {
      return field.kind._tag === "Duration" ? "duration" : code(typeOf(field).replace(/^\((\(.*)\)$/, "$1"))
    },
    fallback: isOptional(field) ? defaultOf(field) : "required",
    description: field.about.description
  }))

const typeOf = ({ about, kind }) => {
  if (about.type !== undefined) return about.type
  switch (kind._tag) {
    case "Text":
      return "string"
    case "Secret":
      return "Redacted.Redacted"
    case "Duration":
      return "Duration.Input"
    case "Flag":
      return "boolean"
    case "Number":
    case "Integer":
      return "number"
    case "Words":
      return words(kind).join(" | ")
    case "List":
      return `ReadonlyArray<${typeOf(kind.item)}>`
    case "OneOrMore":
      return `${typeOf(kind.item)} | ReadonlyArray<${typeOf(kind.item)}>`
    case "Record":
      return `Readonly<Record<string, ${typeOf(kind.item)}>>`
    case "Struct":
      return [...words(kind), `{\n${members(kind.struct.fields)}\n}`].join(" | ")
  }
  throw new Error(`no type for the option "${about.description}"`)
}

/** Wraps a text at `width` characters. */
export const wrap = (text) => {
  const lines = [""]
  for (const word of text.match(/(?:`[^`]*`|[^\s`])+/g)) {
    const line = lines.at(-1)
    if (line !== "" && line.length + word.length + 1 > width - "   * ".length) lines.push(word)
    else lines[lines.length - 1] = line === "" ? word : `${line} ${word}`
  }
  return lines
}

/** A doc comment with wrapped lines. */
export const comment = (text) =>
  text.length + "  /**  */".length <= width
    ? `/** ${text} */`
    : `/**\n${wrap(text)
        .map((line) => ` * ${line}`)
        .join("\n")}\n */`

/** The expected values, if the type does not show them. */
const expectation = ({ about, expected, kind }) => {
  switch (kind._tag) {
    case "Number":
    case "Integer":
      return about.expected === undefined && kind.maximum < Number.MAX_SAFE_INTEGER ? [expected] : []
    case "Text":
    case "Secret":
    case "List":
    case "OneOrMore":
    case "Value":
      return about.inPrograms ?? about.expected ?? []
    default:
      return []
  }
}

const docstring = (field) =>
  [
    field.about.description,
    ...[expectation(field)].flat().map((expected) => `Expected: ${expected}.`),
    ...(isOptional(field) ? [`Default: ${defaultOf(field)}.`] : [])
  ].join(" ")

/** The members of an option interface. */
export const members = (fields) =>
  Object.entries(fields)
    .map(([name, field]) => {
      const [mark, type] = isOptional(field) ? ["?", `${typeOf(field)} | undefined`] : ["", typeOf(field)]
      return `${comment(docstring(field))}\nreadonly ${name}${mark}: ${type}`
    })
    .join("\n")
