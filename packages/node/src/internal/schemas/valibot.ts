/** Reads the schemas of valibot, which are plain objects. */
import type { StandardSchema } from "../../Cluster.ts"
import { admitsBySchemas } from "./fits.ts"
import {
  array,
  fieldsOf,
  intersection,
  lazy,
  object,
  oneOf,
  open,
  piped,
  reader,
  scalar,
  type Shape,
  transformed,
  union,
  unknownType,
  Unlisted,
  widened
} from "./shape.ts"

/** A schema, or an action in a pipe. Each type only has some of these parts. */
export interface Valibot extends StandardSchema<unknown> {
  readonly kind: string
  readonly type: string
  readonly pipe?: readonly [Valibot, ...Array<Valibot>]
  readonly wrapped?: Valibot
  readonly entries: Readonly<Record<string, Valibot>>
  readonly rest?: Valibot
  readonly value: Valibot
  readonly item: Valibot
  readonly items: ReadonlyArray<Valibot>
  readonly options: ReadonlyArray<Valibot>
  readonly literal: unknown
  readonly getter: (value: unknown) => Valibot | Promise<Valibot>
}

type Read = (schema: Valibot) => Shape

const scalars =
  /^(string|number|boolean|bigint|symbol|null|undefined|void|never|nan|date|enum|picklist|blob|file|instance|map|set|function|promise)$/

const readPipe = ([first, ...steps]: NonNullable<Valibot["pipe"]>, read: Read): Shape => {
  let shape = read(first)
  let hasFunction = false
  for (const step of steps) {
    if (step.kind === "schema") shape = (hasFunction ? transformed : piped)(shape, read(step))
    else if (step.type === "transform" || step.type === "raw_transform") {
      hasFunction = true
      shape = transformed(shape)
    }
  }
  return shape
}

const readLazy = ({ getter }: Valibot, read: Read): Shape => {
  // A getter without a parameter always returns the same schema, but often as a new object.
  let constant: Shape | undefined
  return lazy((value) => {
    if (constant !== undefined) return constant
    const inner = getter(value)
    if (inner instanceof Promise) {
      inner.catch(() => {})
      throw new Unlisted("the getter of its lazyAsync() returns a promise; return the schema itself")
    }
    if (getter.length === 0) constant = read(inner)
    return read(inner)
  })
}

export const readValibot: Read = reader<Valibot>((schema, read) => {
  const { pipe, type, wrapped } = schema
  if (pipe !== undefined) return widened(readPipe(pipe, read))
  if (wrapped !== undefined) return widened(read(wrapped))
  const rest = schema.rest ? read(schema.rest) : type.startsWith("loose_") ? open : undefined
  switch (type) {
    case "any":
    case "unknown":
    case "custom":
      return open
    case "object":
    case "loose_object":
    case "strict_object":
    case "object_with_rest": {
      const admits = admitsBySchemas(schema.entries, (field) => field.type === "exact_optional")
      const others = rest ? [{ shape: rest, listsItems: true }] : []
      return object(fieldsOf(schema.entries, read), others, type === "strict_object", admits)
    }
    case "record":
      return object([], [{ shape: read(schema.value), listsItems: true }])
    case "array":
      return array([], read(schema.item))
    case "tuple":
    case "loose_tuple":
    case "tuple_with_rest":
      return array(schema.items.map(read), rest)
    case "strict_tuple":
      return array(schema.items.map(read), scalar)
    case "union":
    case "variant":
      return union(schema.options.map((option) => ({ schema: option, shape: read(option) })))
    case "intersect":
      return intersection(schema.options.map(read))
    case "literal":
      return "fallback" in schema ? scalar : oneOf([schema.literal])
    case "lazy":
      return readLazy(schema, read)
    default:
      if (scalars.test(type)) return scalar
      throw unknownType(type)
  }
})
