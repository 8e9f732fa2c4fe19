/** Reads the definitions of zod 4, zod/mini and zod 3. The JSON Schema of zod would hide `preprocess` and `pipe`. */
import type { StandardSchema } from "../../Cluster.ts"
import { admitsBySchemas, mayPass } from "./fits.ts"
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
  widened
} from "./shape.ts"

/** The parts that both versions name alike. Each type of schema only has some of them. */
interface Definition<Node> {
  readonly innerType?: Node
  readonly catchall?: Node
  readonly valueType: Node
  readonly items: ReadonlyArray<Node>
  readonly rest?: Node | null
  readonly options: ReadonlyArray<Node>
  readonly left: Node
  readonly right: Node
  readonly in: Node
  readonly out: Node
  readonly getter: () => Node
}

export interface Zod4 extends StandardSchema<unknown> {
  readonly _zod: {
    readonly optin?: string
    readonly def: Definition<Zod4> & {
      readonly type: string
      readonly shape: Readonly<Record<string, Zod4>>
      readonly element: Zod4
      readonly values: ReadonlyArray<unknown>
      readonly transform?: unknown
      readonly keyType: Zod4
      readonly mode?: string
    }
  }
}

export interface Zod3 extends StandardSchema<unknown> {
  readonly _def: Definition<Zod3> & {
    readonly typeName: string
    readonly shape: () => Readonly<Record<string, Zod3>>
    readonly unknownKeys: string
    readonly type: Zod3
    readonly schema: Zod3
    readonly value: unknown
    readonly effect: { readonly type: string }
  }
}

const scalars =
  /^(string|number|int|boolean|bigint|symbol|null|undefined|void|never|nan|date|(native)?enum|template_literal|file|map|set|function|promise)$/

/** Reads the types that both versions define alike. */
const readShared = <Node extends StandardSchema<unknown>>(
  type: string,
  definition: Definition<Node>,
  read: (schema: Node) => Shape
): Shape => {
  switch (type) {
    case "any":
    case "unknown":
    case "custom":
      return open
    case "transform":
      return transformed(open)
    case "record":
      return object([], [{ shape: read(definition.valueType) }])
    case "tuple":
      return array(definition.items.map(read), definition.rest ? read(definition.rest) : scalar)
    case "union":
    case "discriminatedunion":
      return union(definition.options.map((schema) => ({ schema, shape: read(schema) })))
    case "lazy": {
      let inner: Node | undefined
      return lazy(() => read((inner ??= definition.getter())))
    }
    case "intersection":
      return intersection([read(definition.left), read(definition.right)])
    default:
      if (definition.innerType !== undefined) return widened(read(definition.innerType))
      if (scalars.test(type)) return scalar
      throw unknownType(type)
  }
}

export const readZod4: (schema: Zod4) => Shape = reader<Zod4>(({ _zod: { def } }, read) => {
  switch (def.type) {
    case "object": {
      const isStrict = def.catchall?._zod.def.type === "never"
      const others = def.catchall === undefined || isStrict ? [] : [{ shape: read(def.catchall) }]
      const admits = admitsBySchemas(def.shape, (field) => field._zod.optin !== undefined)
      return object(fieldsOf(def.shape, read), others, isStrict, admits)
    }
    case "array":
      return array([], read(def.element))
    case "literal":
      return oneOf(def.values)
    case "record": {
      if (def.mode !== "loose") return readShared(def.type, def, read)
      // A loose record passes the fields on whose names don't match. zod also tries a name as a number.
      const matches = (name: string): boolean =>
        mayPass(def.keyType, name) || (/^-?\d+(\.\d+)?$/.test(name) && mayPass(def.keyType, Number(name)))
      return object([], [{ shape: read(def.valueType), matches }, { shape: open }])
    }
    case "pipe": {
      const types = [def.in, def.out].map((side) => side._zod.def.type)
      const hasFunction = def.transform !== undefined || types.includes("transform") || types[0] === "pipe"
      return (hasFunction ? transformed : piped)(read(def.in), read(def.out))
    }
    default:
      return readShared(def.type, def, read)
  }
})

export const readZod3: (schema: Zod3) => Shape = reader<Zod3>(({ _def: def }, read) => {
  const type = def.typeName.slice("Zod".length).toLowerCase()
  switch (type) {
    case "object": {
      const catchall = def.catchall?._def.typeName === "ZodNever" ? undefined : def.catchall
      const shape = catchall ? read(catchall) : def.unknownKeys === "passthrough" ? open : undefined
      const fields = def.shape()
      return object(
        fieldsOf(fields, read),
        shape ? [{ shape }] : [],
        def.unknownKeys === "strict",
        admitsBySchemas(fields)
      )
    }
    case "array":
      return array([], read(def.type))
    case "branded":
      return read(def.type)
    case "literal":
      return oneOf([def.value])
    case "effects":
      if (def.effect.type === "refinement") return read(def.schema)
      return def.effect.type === "preprocess" ? transformed(open, read(def.schema)) : transformed(read(def.schema))
    case "pipeline":
      return (def.in._def.typeName === "ZodEffects" ? transformed : piped)(read(def.in), read(def.out))
    default:
      return readShared(type, def, read)
  }
})
