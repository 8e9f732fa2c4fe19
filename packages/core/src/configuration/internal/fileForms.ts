/** Says how each kind of `Field` is written in a configuration file, which only has the types of JSON. */
import * as Redacted from "effect/Redacted"
import * as Result from "effect/Result"
import { fileOptions } from "../../cluster/internal/options/clusterOptions.ts"
import { aCookie, parseCookieText } from "../../cluster/internal/options/cookieText.ts"
import * as Field from "../../options/Field.ts"

type JsonType = "string" | "number" | "boolean" | "array" | "object"

/** Returns the forms in which a file can set an option. There are none if it can only be set in code. */
export const formsOf = (field: Field.Field): ReadonlyArray<Field.Field> => {
  const { kind } = field
  if (kind._tag === "Value") return valueForms.get(field) ?? []
  if ("item" in kind && formsOf(kind.item).length === 0) return []
  return kind._tag === "OneOrMore" ? [...formsOf(kind.item), { ...field, kind: { ...kind, _tag: "List" } }] : [field]
}

const typesOfKind = (kind: Field.Kind): ReadonlyArray<JsonType> => {
  switch (kind._tag) {
    case "Duration":
      return ["string", "number"]
    case "Flag":
      return ["boolean"]
    case "Number":
    case "Integer":
      return ["number"]
    case "List":
      return ["array"]
    case "Record":
      return ["object"]
    case "Struct":
      return [...kind.words.map((word) => (typeof word === "string" ? "string" : "boolean")), "object"]
    default:
      return ["string"]
  }
}

/** Whether a file can set an option to a value of this type. */
export const accepts = (field: Field.Field, type: string): boolean =>
  formsOf(field).some(({ kind }) => typesOfKind(kind).some((each) => each === type))

/** Returns the description of the items, if the option accepts a list. */
export const itemOf = (field: Field.Field): Field.Field | undefined =>
  formsOf(field).flatMap(({ kind }) => (kind._tag === "List" ? [kind.item] : []))[0]

export const isRequired = ({ about }: Field.Field): boolean => !("default" in about || "otherwise" in about)

/** Returns the options that a file can set, leaving out those that can only be set in code. */
export const fieldsInFile = ({ fields }: Field.Struct): ReadonlyArray<readonly [string, Field.Field]> =>
  Object.entries(fields).filter(([key, field]) => {
    if (formsOf(field).length > 0) return true
    if (isRequired(field)) throw new Error(`option "${key}" is required, but cannot be set in a configuration file`)
    return false
  })

/** Returns the options inside an option, if it accepts an object of them. */
export const fieldsOf = (field: Field.Field): ReadonlyArray<readonly [string, Field.Field]> =>
  formsOf(field).flatMap(({ kind }) => (kind._tag === "Struct" ? fieldsInFile(kind.struct) : []))

/** Returns the description of a key of an object, or of an item of a list or a record. */
export const partOf = (field: Field.Field, key: string): Field.Field | undefined =>
  fieldsOf(field).find(([each]) => each === key)?.[1] ??
  formsOf(field).flatMap(({ kind }) => ("item" in kind ? [kind.item] : []))[0]

/** Describes an object of options that has no description of its own, such as a plugin's entry. */
export const objectOf = (struct: Field.Struct): Field.Field => {
  const keys = fieldsInFile(struct).map(([key]) => key)
  return Field.object(struct, {
    description: "",
    expected: keys.length === 0 ? "an object" : `an object with ${keys.join(", ")}`
  })
}

const cookie = Field.secret({
  description: "The cookie that the label stands for.",
  expected: aCookie,
  read: (given) => (parseCookieText(Redacted.value(given)).ok ? Result.succeed(given) : Result.fail(""))
})

const label = Field.text({
  description: "A label that identifies the cookie. Use the same label on all nodes.",
  expected: "1 to 64 printable ASCII characters"
})

/** The forms of the two options that a file can set although they are a `Field.value`. */
const valueForms = new Map<Field.Field, ReadonlyArray<Field.Field>>([
  [fileOptions.fields.cookie, [cookie, Field.list(objectOf(Field.struct({ label, cookie })), { description: "" })]],
  [
    fileOptions.fields.metadata,
    [Field.record(Field.text({ description: "", read: Result.succeed }), { description: "" })]
  ]
])

/** Removes the backquotes of Markdown, which editors and terminals would show. */
const withoutBackquotes = (markdown: string): string => markdown.replaceAll("`", "")

export const descriptionOf = ({ about }: Field.Field): string => withoutBackquotes(about.description)

/** Returns the default as a file would have it, or the phrase that describes it. */
export const defaultOf = ({ about }: Field.Field): unknown =>
  about.default ?? (typeof about.otherwise === "string" ? withoutBackquotes(about.otherwise) : about.otherwise)
