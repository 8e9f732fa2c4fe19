/** Reads the Standard JSON Schema of a schema's input, for the libraries that have no reader of their own. */
import * as AppValues from "@gc/core/unstable/AppValues"
import { admitsByShapes, isObject } from "./fits.ts"
import {
  array,
  fieldsOf,
  intersection,
  lazy,
  object,
  oneOf,
  open,
  type Others,
  reader,
  scalar,
  type Shape,
  union,
  Unlisted
} from "./shape.ts"

type Part = JsonSchema | boolean

export interface JsonSchema {
  readonly $ref?: string
  readonly type?: string | ReadonlyArray<string>
  readonly const?: unknown
  readonly enum?: ReadonlyArray<unknown>
  readonly properties?: Readonly<Record<string, Part>>
  readonly patternProperties?: Readonly<Record<string, Part>>
  readonly additionalProperties?: Part
  readonly required?: ReadonlyArray<string>
  readonly prefixItems?: ReadonlyArray<Part>
  /** A list of items is how older drafts describe a tuple, together with `additionalItems`. */
  readonly items?: Part | ReadonlyArray<Part>
  readonly additionalItems?: Part
  readonly anyOf?: ReadonlyArray<Part>
  readonly oneOf?: ReadonlyArray<Part>
  readonly allOf?: ReadonlyArray<Part>
  readonly pattern?: string
  readonly minimum?: number
  readonly maximum?: number
  readonly exclusiveMinimum?: number
  readonly exclusiveMaximum?: number
  readonly minLength?: number
  readonly maxLength?: number
  readonly minItems?: number
  readonly maxItems?: number
}

type Read = (part: Part) => Shape

const hasType = (value: unknown, type: string): boolean => {
  if (type === "integer") return Number.isInteger(value)
  return type === (value === null ? "null" : Array.isArray(value) ? "array" : typeof value)
}

const isWithin = (size: number, least = -Infinity, most = Infinity): boolean => size >= least && size <= most

const testOf = (schema: JsonSchema): ((value: unknown) => boolean) => {
  const types = schema.type === undefined ? undefined : [schema.type].flat()
  const values = "const" in schema ? [schema.const] : schema.enum
  const pattern = schema.pattern === undefined ? undefined : new RegExp(schema.pattern)
  const { exclusiveMaximum = Infinity, exclusiveMinimum = -Infinity, required = [] } = schema
  return (value) => {
    if (types?.some((type) => hasType(value, type)) === false) return false
    if (values?.some((each) => each === value || (isObject(each) && isObject(value))) === false) return false
    if (typeof value === "number")
      return isWithin(value, schema.minimum, schema.maximum) && value > exclusiveMinimum && value < exclusiveMaximum
    if (typeof value === "string")
      return isWithin(value.length, schema.minLength, schema.maxLength) && pattern?.test(value) !== false
    if (Array.isArray(value)) return isWithin(value.length, schema.minItems, schema.maxItems)
    return !hasType(value, "object") || required.every((name) => Object.hasOwn(Object(value), name))
  }
}

const readObject = (schema: JsonSchema, read: Read): Shape => {
  const fields = fieldsOf(schema.properties ?? {}, read)
  const others = fieldsOf(schema.patternProperties ?? {}, read).map(([source, shape]): Others => {
    const pattern = new RegExp(source)
    return { shape, matches: (name) => pattern.test(name) }
  })
  // A type that names no field at all stands for any object.
  const { additionalProperties = fields.length + others.length === 0 } = schema
  if (additionalProperties !== false) others.push({ shape: read(additionalProperties) })
  return object(fields, others, false, admitsByShapes(fields, schema.required ?? []))
}

const readArray = ({ additionalItems = true, items = true, prefixItems = [] }: JsonSchema, read: Read): Shape =>
  Array.isArray(items)
    ? array(items.map(read), read(additionalItems))
    : array(prefixItems.map(read), read(items as Part))

const readType = (type: string, schema: JsonSchema, read: Read): Shape => {
  if (type === "object") return readObject(schema, read)
  return type === "array" ? readArray(schema, read) : scalar
}

const anyOf = (shapes: ReadonlyArray<Shape>): Shape => {
  const [only] = shapes
  const members = shapes.map((shape) => ({ shape }))
  return only !== undefined && shapes.length === 1 ? only : union(members, false)
}

const targetOf = (root: JsonSchema, reference: string): Part => {
  const [start, ...keys] = reference.split("/").map((key) => key.replaceAll("~1", "/").replaceAll("~0", "~"))
  const target =
    start === "#" ? keys.reduce<unknown>((part, key) => AppValues.peek(part, decodeURIComponent(key)), root) : undefined
  if (target === undefined)
    throw new Unlisted(`it refers to ${reference}, which it doesn't contain; define that type in it`)
  return target as Part
}

export const readJsonSchema = (root: JsonSchema): Shape => {
  const read: Read = (part) => (typeof part === "boolean" ? (part ? open : oneOf([])) : readSchema(part))
  const readSchema = reader<JsonSchema>((schema) => {
    const types = [schema.type ?? (schema.properties ? "object" : [])].flat()
    const target = schema.$ref === undefined ? undefined : targetOf(root, schema.$ref)
    const parts = [
      ...(target === undefined ? [] : [lazy(() => read(target))]),
      ...[schema.anyOf, schema.oneOf].flatMap((members) => (members ? [anyOf(members.map(read))] : [])),
      ...(schema.allOf ?? []).map(read).filter(({ kind }) => kind !== "open")
    ]
    // Beside other parts, a bare type doesn't stand for any object or array.
    if (types.length > 0 && (parts.length === 0 || schema.properties || schema.items || schema.prefixItems))
      parts.push(anyOf(types.map((type) => readType(type, schema, read))))
    const shape = parts.length > 1 ? intersection(parts) : (parts[0] ?? open)
    const test = testOf(schema)
    return { ...shape, test: (value) => test(value) && shape.test?.(value) !== false }
  })
  return read(root)
}
