/**
 * Says which fields a schema lists, in a form that doesn't depend on its library.
 *
 * A server only sends the listed fields of an answer. A caller with the schema applies it again, so what travels is the schema's input.
 * Only a caller that says that it has no schema gets the result. A Standard Schema can only validate, and some libraries pass unlisted
 * fields on. We therefore read each schema's definition once, into a `Shape`. There is one reader for each library, and `shapeOf.ts`
 * chooses among them.
 *
 * `listedJson.ts` then copies the listed parts of an answer, and the schema validates that copy. A shape never decides whether an answer
 * is valid. If a reader can't tell which fields a schema needs, it throws `Unlisted`, so that nothing is leaked or lost in silence.
 */
import type { StandardSchema } from "../../Cluster.ts"

export type Shape = Leaf | ObjectShape | ArrayShape | UnionShape | IntersectionShape | LazyShape

interface Checked {
  /** Tests the value itself, without its parts. It helps to choose among the members of a union. */
  readonly test?: (value: unknown) => boolean
  /** Whether a function of the app transforms the value, although its fields aren't listed (see `freeForm.ts`). */
  readonly isFreeForm?: boolean
}

/** An `open` shape lists everything, and a `scalar` has no parts. */
interface Leaf extends Checked {
  readonly kind: "open" | "scalar"
}

export interface ObjectShape extends Checked {
  readonly kind: "object"
  readonly fields: ReadonlyMap<string, Shape>
  /** The shapes of the other fields, as in a record. The first one that matches a name applies. */
  readonly others: ReadonlyArray<Others>
  /** Whether the schema rejects the fields that it doesn't list. */
  readonly isStrict: boolean
  readonly admits?: Admits | undefined
}

/** Whether a listed field may have this scalar value, or may be missing. It helps to choose among the members of a union, and tells which fields are required. */
export type Admits = (name: string, part: unknown) => boolean

export interface Others {
  readonly shape: Shape
  readonly matches?: (name: string) => boolean
  /** Whether the library accepts an array here, as an object whose fields are its items. ArkType and valibot do. */
  readonly listsItems?: boolean
}

export interface ArrayShape extends Checked {
  readonly kind: "array"
  /** Returns the shape of an item, or `undefined` if the schema drops the items from there on. */
  readonly itemAt: (index: number, length: number) => Shape | undefined
  readonly items: ReadonlyArray<Shape>
}

export interface UnionShape extends Checked {
  readonly kind: "union"
  readonly members: ReadonlyArray<Member>
  /** Whether only the first member that accepts a value applies. Otherwise they all do. */
  readonly isOrdered: boolean
  /** The fields that all objects among the members list, and whose value at least one of them can test. */
  readonly tags: ReadonlyArray<string>
}

export interface Member {
  readonly shape: Shape
  /** The member's own schema. Without one, the tests of its shape decide whether it accepts a value. */
  readonly schema?: StandardSchema<unknown>
}

interface IntersectionShape extends Checked {
  readonly kind: "intersection"
  readonly parts: ReadonlyArray<Shape>
}

interface LazyShape extends Checked {
  readonly kind: "lazy"
  readonly resolve: (value: unknown) => Shape
}

/** Says why the fields that a schema needs can't be known, and how to change that. */
export class Unlisted extends Error {}

export const open: Shape = { kind: "open" }

export const scalar: Shape = { kind: "scalar" }

export const oneOf = (values: ReadonlyArray<unknown>): Shape => ({
  kind: "scalar",
  test: (value) => values.includes(value)
})

/** Returns the shape of a schema that accepts more than the one that it wraps, such as `null`, or anything if it has a fallback. */
export const widened = (shape: Shape): Shape => (shape.kind === "scalar" ? scalar : shape)

export const object = (
  fields: Iterable<readonly [string, Shape]>,
  others: ReadonlyArray<Others> = [],
  isStrict = false,
  admits?: Admits
): ObjectShape => ({ kind: "object", fields: new Map(fields), others, isStrict, admits })

/** Reads the schemas of an object's fields. */
export const fieldsOf = <Node>(
  schemas: Readonly<Record<string, Node>>,
  read: (schema: Node) => Shape
): Array<[string, Shape]> => Object.entries(schemas).map(([name, schema]) => [name, read(schema)])

export const fieldOf = ({ fields, others }: ObjectShape, name: string): Shape | undefined => {
  const listed = fields.get(name)
  if (listed !== undefined || others.length === 0) return listed
  return others.find(({ matches }) => matches?.(name) ?? true)?.shape
}

/** Describes an array or a tuple, which has the items `first`, any number of `rest`, and then `last`. */
export const array = (
  first: ReadonlyArray<Shape>,
  rest: Shape | undefined,
  last: ReadonlyArray<Shape> = []
): ArrayShape => ({
  kind: "array",
  items: [...first, ...(rest ? [rest] : []), ...last],
  itemAt:
    first.length + last.length === 0
      ? () => rest
      : (index, length) => first[index] ?? last[index - length + last.length] ?? rest
})

const alternativesOf = (shape: Shape): ReadonlyArray<Shape> =>
  shape.kind === "union" ? shape.members.flatMap((member) => alternativesOf(member.shape)) : [shape]

const tagsOf = (members: ReadonlyArray<Member>): ReadonlyArray<string> => {
  const all = members
    .flatMap(({ shape }) => alternativesOf(shape))
    .filter(({ kind }) => kind !== "scalar" && kind !== "array")
    .map((shape) => (shape.kind === "object" ? shape.fields : undefined))
  return [...(all[0]?.keys() ?? [])].filter(
    (name) => all.every((fields) => fields?.has(name)) && all.some((fields) => fields?.get(name)?.test)
  )
}

export const union = (members: ReadonlyArray<Member>, isOrdered = true): Shape => ({
  kind: "union",
  members,
  isOrdered,
  tags: tagsOf(members)
})

export const intersection = (parts: ReadonlyArray<Shape>): Shape => ({ kind: "intersection", parts })

export const lazy = (resolve: (value: unknown) => Shape): Shape => ({ kind: "lazy", resolve })

/** Whether a shape, or one of its alternatives, passes a test. */
export const some = (shape: Shape, test: (shape: Shape) => boolean): boolean => {
  if (shape.kind === "union") return shape.members.some((member) => some(member.shape, test))
  return shape.kind === "intersection" ? shape.parts.some((part) => some(part, test)) : test(shape)
}

const isLoose = (shape: Shape): boolean =>
  shape.kind === "object" && shape.others.some((others) => others.shape.kind === "open" && !others.matches)

/** Whether a shape accepts objects with any fields. */
export const isOpen = (shape: Shape): boolean => some(shape, (each) => each.kind === "open" || isLoose(each))

const partsOf = (shape: Shape): ReadonlyArray<Shape> => {
  switch (shape.kind) {
    case "object":
      return [...shape.fields.values(), ...shape.others.map((others) => others.shape)]
    case "array":
      return shape.items
    case "union":
      return shape.members.map((member) => member.shape)
    case "intersection":
      return shape.parts
    case "lazy":
      try {
        return [shape.resolve({})]
      } catch (error) {
        if (error instanceof Unlisted) throw error
        // The app's function needs a real value, or refers to a schema that isn't defined yet. It may list any fields.
        return [object([])]
      }
    default:
      return []
  }
}

/** The number of shapes that `within` visits. A recursive schema can create new ones without end. */
const maxVisited = 10_000

/** Returns a shape and all its parts. It reads the lazy ones, and throws if their fields can't be known. */
export const within = (root: Shape): ReadonlySet<Shape> => {
  const shapes = new Set([root])
  for (const shape of shapes) if (shapes.size < maxVisited) for (const part of partsOf(shape)) shapes.add(part)
  return shapes
}

/** Whether a shape leaves out some fields at any depth, unlike that of free-form JSON. */
const dropsFields = (root: Shape): boolean => {
  const shapes = within(root)
  return (
    shapes.size >= maxVisited ||
    shapes.values().some((shape) => shape.kind === "object" && shape.others.every(({ matches }) => matches))
  )
}

export const unlistedInput = (): Unlisted =>
  new Unlisted(
    "it transforms an object without listing the fields of that object first; list the fields that your handler returns, and transform them afterwards"
  )

export const unknownType = (type: string): Unlisted =>
  new Unlisted(`it contains the unknown type "${type}"; describe that value with the library's own types`)

export const unknownLayout = (library: string): Unlisted =>
  new Unlisted(
    `this version of ${library} stores its schemas in a way that gc can't read; upgrade gc, or go back to your previous version of ${library}`
  )

/**
 * Returns the shape of a schema that passes its `input` to a function of the app, and perhaps the result to another schema. If only
 * that schema lists fields, they needn't be those that the function reads. A loose object with some listed fields is usually a whole
 * row, which is better rejected now than after each call.
 */
export const transformed = (input: Shape, result: Shape = open): Shape => {
  if (!isOpen(input)) return input
  const isRow = some(input, (each) => each.kind === "object" && each.fields.size > 0 && isLoose(each))
  if (isRow || dropsFields(result)) throw unlistedInput()
  return { ...input, isFreeForm: true }
}

/** Returns the shape of a schema that passes its result straight to a second one, which may list what the first has left open. */
export const piped = (first: Shape, second: Shape | undefined): Shape => {
  if (second === undefined) return first
  if (first.isFreeForm === true) return transformed(first, second)
  if (first.kind === "open") return second
  if (first.kind === "array" && second.kind === "array" && first.items.length === 1 && second.items.length === 1)
    return array([], piped(first.items[0] ?? open, second.items[0]))
  if (first.kind !== "object" || second.kind !== "object") return transformed(first, second)
  const fields = Array.from(first.fields, ([name, shape]) => [name, piped(shape, fieldOf(second, name))] as const)
  const [listed, { others }] = isLoose(first) ? [[...second.fields, ...fields], second] : [fields, first]
  return object(listed, others, false, first.admits)
}

/** The number of schemas that are read in one go. A recursive schema can create new ones without end, so the rest wait for a value. */
const maxEager = 500

/** Makes a reader that reads each schema once, also if it contains itself. */
export const reader = <Node extends object>(
  describe: (schema: Node, read: (schema: Node) => Shape) => Shape
): ((schema: Node) => Shape) => {
  const known = new WeakMap<Node, Shape>()
  const reading = new Set<Node>()
  let count = 0
  const read = (schema: Node): Shape => {
    const found = known.get(schema)
    if (found !== undefined) return found
    if (reading.size === 0) count = 0
    if (reading.has(schema) || ++count > maxEager) return lazy(() => read(schema))
    reading.add(schema)
    try {
      const shape = describe(schema, read)
      known.set(schema, shape)
      return shape
    } finally {
      reading.delete(schema)
    }
  }
  return read
}
