import * as Result from "effect/Result"
import * as Schema from "effect/Schema"
import type { Bounds, Field, Instead, Read, Refusal, Struct, StructOf } from "../Field.ts"
import { trimText } from "./freeText.ts"
import * as schemas from "./optionSchemas.ts"

type Decoder = Schema.Decoder<unknown>

const toSchemaIssue = ({ expected, key }: Instead) => ({
  path: key === undefined ? [] : key.split("."),
  issue: `expected ${expected}`
})

const issueOfRefusal = (refusal: Refusal) => (typeof refusal === "string" ? refusal : toSchemaIssue(refusal))

const toSchemaFilter = <Given>(read: Read<Given, unknown>) =>
  Schema.makeFilter((given: Given) =>
    Result.match(read(given), { onFailure: issueOfRefusal, onSuccess: () => undefined })
  )

/** Removes the backquotes of Markdown, which editors and terminals would show. */
const withoutBackquotes = (markdown: string): string => markdown.replaceAll("`", "")

const describeField = ({ about, expected }: Field) => {
  const defaultText =
    about.default ?? (typeof about.otherwise === "string" ? withoutBackquotes(about.otherwise) : about.otherwise)
  return {
    description: withoutBackquotes(about.description),
    expected,
    ...(defaultText !== undefined && { default: defaultText })
  }
}

const hasLength =
  ({ maximum, minimum }: Bounds) =>
  (given: unknown): boolean =>
    !Array.isArray(given) || (given.length >= minimum && given.length <= maximum)

const lengths = ({ maximum, minimum }: Bounds) => [
  ...(minimum > 0 ? [Schema.isMinLength(minimum)] : []),
  ...(Number.isFinite(maximum) ? [Schema.isMaxLength(maximum)] : [])
]

const wordSchemas = (words: ReadonlyArray<string | boolean>): ReadonlyArray<Decoder> => {
  const texts = words.filter((word) => typeof word === "string")
  return [
    ...(texts.length > 0 ? [Schema.Literals(texts)] : []),
    ...(texts.length < words.length ? [Schema.Boolean] : [])
  ]
}

const readText =
  (read: Read<string, unknown>) =>
  (given: string): Result.Result<unknown, Refusal> =>
    read(trimText(given))

const secretText = Schema.RedactedFromValue(
  schemas.trimmed(schemas.nonEmptyText.annotate({ [schemas.secretAnnotation]: true }))
)

/** The schemas of the options that are written differently in a configuration file than in code, by name. */
export type FileForms = Readonly<Record<string, Decoder>>

/** Returns the schema of an option in a configuration file, or `undefined` if it can only be set in code. */
const schemaOfField = (field: Field, fileForm?: Decoder): Decoder | undefined => {
  const { kind } = field
  const about = describeField(field)
  switch (kind._tag) {
    case "Text":
      return kind.read === undefined
        ? schemas.text(about)
        : schemas.trimmed(schemas.annotated(Schema.String.check(toSchemaFilter(readText(kind.read))), about))
    case "Secret": {
      const secret = schemas.annotated(secretText, about)
      return kind.read === undefined ? secret : secret.check(toSchemaFilter(kind.read))
    }
    case "Duration": {
      const duration = schemas.duration(about)
      return kind.read === undefined ? duration : duration.check(toSchemaFilter(kind.read))
    }
    case "Flag":
      return schemas.flag(about)
    case "Number":
      return schemas.annotated(Schema.Finite.check(Schema.isBetween(kind)), about)
    case "Integer":
      return schemas.integer({ ...about, minimum: kind.minimum, maximum: kind.maximum })
    case "Words":
      return schemas.oneOf(kind.words, about)
    case "List": {
      const [first, ...others] = lengths(kind)
      const list = schemas.list(schemaOfItem(kind.item), about)
      return first === undefined ? list : list.check(first, ...others)
    }
    case "OneOrMore":
      return schemas.oneOrMore(schemaOfItem(kind.item), about).check(Schema.makeFilter(hasLength(kind)))
    case "Record":
      return schemas.annotated(Schema.Record(Schema.String, schemaOfItem(kind.item)), about)
    case "Struct": {
      const struct = schemaOf(kind.struct)
      const words = wordSchemas(kind.words)
      return schemas.annotated(words.length === 0 ? struct : Schema.Union([...words, struct]), about)
    }
    case "Value":
      return fileForm && schemas.annotated(fileForm.check(toSchemaFilter(kind.read)), about)
  }
}

const schemaOfItem = (item: Field): Decoder => {
  const schema = schemaOfField(item)
  if (schema === undefined) throw new Error("the items of this list cannot be written in a configuration file")
  return schema
}

/** Returns the schema of each option in a configuration file, leaving out the options that can only be set in code. */
const schemasOf = ({ fields }: Struct, fileForms: FileForms = {}): Readonly<Record<string, Decoder>> =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([key, field]) => {
      const schema = schemaOfField(field, fileForms[key])
      const isOptional = "default" in field.about || "otherwise" in field.about
      if (schema !== undefined) return [[key, isOptional ? Schema.optionalKey(schema) : schema]]
      if (isOptional) return []
      throw new Error(`option "${key}" is required, but cannot be set in a configuration file`)
    })
  )

/** Returns the schema of an object of options in a file, with its rules. */
export const schemaOf = <Given>(struct: StructOf<Given>, fileForms?: FileForms): Schema.Decoder<Given> => {
  const [first, ...others] = struct.rules.map((rule) =>
    Schema.makeFilter((given: object) => rule(given).map(toSchemaIssue))
  )
  const schema = Schema.Struct(schemasOf(struct, fileForms))
  // The schema decodes to the same type as the options in code, but TypeScript can't infer that.
  return (first === undefined
    ? schema
    : schema.check(first, ...others)) as Schema.Decoder<unknown> as Schema.Decoder<Given>
}
