/** Reads the schemas of yup. */
import {
  array,
  fieldsOf,
  lazy,
  object,
  open,
  reader,
  scalar,
  type Shape,
  transformed,
  unknownLayout,
  unlistedInput
} from "./shape.ts"

/** A schema, a lazy schema or a reference. Each type only has some of these parts. */
export interface Yup {
  readonly type?: string
  readonly spec?: {
    readonly strip?: boolean
    readonly noUnknown?: boolean
    readonly optional?: boolean
    readonly default?: unknown
    readonly types?: ReadonlyArray<Yup>
  }
  readonly conditions?: ReadonlyArray<unknown>
  readonly transforms: ReadonlyArray<unknown>
  readonly fields: Readonly<Record<string, Yup>>
  readonly innerType?: Yup
  resolve(options: { readonly value: unknown; readonly parent?: unknown }): Yup
  cast(value: unknown, options: { readonly assert: false }): unknown
}

type Read = (schema: Yup) => Shape

const isConditional = ({ conditions = [], type }: Yup): boolean => type === "lazy" || conditions.length > 0

const castScalar = (field: Yup, value: unknown): unknown =>
  isConditional(field) || !/^(string|number|boolean|date)$/.test(field.type ?? "")
    ? value
    : field.cast(value, { assert: false })

const objectOf = (fields: Yup["fields"], read: Read): Shape =>
  object(
    fieldsOf(fields, read).filter(([name]) => fields[name]?.spec?.strip !== true),
    [],
    false,
    (name, part) =>
      part !== undefined || fields[name]?.spec?.optional !== false || fields[name].spec.default !== undefined
  )

const readObject = (schema: Yup, read: Read): Shape => {
  const fields = Object.entries(schema.fields)
  if (fields.length === 0 && schema.spec?.noUnknown !== true) {
    const anyObject = object([], [{ shape: open }])
    return schema.transforms.length > 0 ? transformed(anyObject) : anyObject
  }
  // `from()` and `camelCase()` are transformations too, and run before the fields are looked at.
  if (schema.transforms.length > 0) throw unlistedInput()
  if (!fields.some(([, field]) => isConditional(field))) return objectOf(schema.fields, read)
  return lazy((value) => {
    // A condition sees the other fields after their defaults and conversions.
    const parent = Object.fromEntries(fields.map(([name, field]) => [name, castScalar(field, Object(value)[name])]))
    const resolved = fields.map(([name, field]) => [name, field.resolve({ value: Object(value)[name], parent })])
    return objectOf(Object.fromEntries(resolved), read)
  })
}

export const readYup: Read = reader<Yup>((schema, read) => {
  if (isConditional(schema)) return lazy((value) => read(schema.resolve({ value })))
  switch (schema.type) {
    case "mixed":
      return open
    case "object":
      return readObject(schema, read)
    case "array":
      // yup's own arrays always have this property, unlike a `mixed` that calls its type "array".
      if ("of" in schema && !("innerType" in schema)) throw unknownLayout("yup")
      return array([], schema.innerType ? read(schema.innerType) : open)
    case "tuple":
      return array(schema.spec?.types?.map(read) ?? [], scalar)
    default:
      return scalar
  }
})
