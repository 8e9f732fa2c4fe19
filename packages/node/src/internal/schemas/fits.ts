/**
 * Finds out which members of a union a value may belong to.
 *
 * A member's own schema has the last word, but it checks the whole value. In a tree, it would do so again at every level. We therefore
 * first rule members out by the tags that all of them have, and then by their other scalar fields. That usually leaves only one.
 */
import type { StandardSchema } from "../../Cluster.ts"
import { validate } from "../codecs.ts"
import { type Admits, fieldOf, type Shape } from "./shape.ts"

export type Fields = Record<string, unknown>

export const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null

/** Whether a value is a string, a number, a boolean, `null` or `undefined`, and JSON keeps it as it is. */
export const isScalar = (value: unknown): boolean =>
  typeof value === "string" ||
  typeof value === "boolean" ||
  Number.isFinite(value) ||
  value === null ||
  value === undefined

/** Rules a shape out quickly for an object or an array of the app, by its kind and by the tags of its union. */
export const mayFit = (shape: Shape, value: Fields, tags: ReadonlyArray<string>): boolean => {
  if (shape.kind === "array") return Array.isArray(value)
  if (shape.kind === "union") return shape.members.some((member) => mayFit(member.shape, value, tags))
  if (shape.kind !== "object") return shape.kind !== "scalar"
  if (Array.isArray(value)) return false
  for (const name of tags) {
    const field = shape.fields.get(name)
    if (field?.kind !== "scalar" || field.test === undefined) continue
    const part = value[name]
    if (part !== undefined && isScalar(part) && !field.test(part)) return false
  }
  return true
}

/** Rules a shape out for an object or an array, by the fields that are scalar or missing. It doesn't look at nested objects. */
export const mayAccept = (shape: Shape, value: Fields): boolean => {
  if (shape.kind === "lazy") return mayAccept(shape.resolve(value), value)
  if (shape.kind === "union") return shape.members.some((member) => mayAccept(member.shape, value))
  if (!mayFit(shape, value, [])) return false
  if (shape.kind !== "object" || shape.admits === undefined) return true
  for (const name of shape.fields.keys()) {
    const part = value[name]
    if (isScalar(part) && !shape.admits(name, part)) return false
  }
  return true
}

const partsFit = (shape: Shape, value: unknown): boolean => {
  switch (shape.kind) {
    case "object":
      if (!isObject(value) || !mayAccept(shape, value)) return false
      return Object.entries(value).every(([name, part]) => fits(fieldOf(shape, name), part))
    case "array":
      return Array.isArray(value) && value.every((item, index) => fits(shape.itemAt(index, value.length), item))
    case "union":
      return shape.members.some((member) => fits(member.shape, value))
    case "intersection":
      return shape.parts.every((part) => fits(part, value))
    case "lazy":
      return fits(shape.resolve(value), value)
    default:
      return shape.kind !== "scalar" || !isObject(value)
  }
}

/** The verdicts on the objects in a copy, which would otherwise be repeated for each union above them. */
const verdicts = new WeakMap<object, Map<Shape, boolean>>()

/** Whether a copy passes all the tests of a shape. It stands in for the schema of a member that can't validate on its own. */
export const fits = (shape: Shape | undefined, copy: unknown): boolean => {
  if (shape === undefined) return true
  const judge = (): boolean => partsFit(shape, copy) && shape.test?.(copy) !== false
  return isObject(copy)
    ? verdicts.getOrInsertComputed(copy, () => new Map()).getOrInsertComputed(shape, judge)
    : judge()
}

/** Returns the `admits` of an object whose fields are judged by their shapes. */
export const admitsByShapes = (
  fields: ReadonlyArray<readonly [string, Shape]>,
  required: ReadonlyArray<string>
): Admits => {
  const shapes = new Map(fields)
  return (name, part) => (part === undefined ? !required.includes(name) : fits(shapes.get(name), part))
}

/** The schemas that have returned a promise. Asking them again would only start more work, such as queries. */
const asynchronous = new WeakSet<object>()

/** Whether a schema accepts a value, or can't say so now. */
export const mayPass = (schema: StandardSchema<unknown>, value: unknown): boolean => {
  if (asynchronous.has(schema)) return true
  const checked = validate(schema, value)
  if (checked instanceof Promise) asynchronous.add(schema)
  return checked instanceof Promise || "value" in checked || checked.thrown !== undefined
}

/** Returns the `admits` of an object whose fields have their own schemas. One that `isOptional` may reject `undefined` and still be missing. */
export const admitsBySchemas =
  <Node extends StandardSchema<unknown>>(
    schemas: Readonly<Record<string, Node>>,
    isOptional?: (schema: Node) => boolean
  ): Admits =>
  (name, part) => {
    const schema = schemas[name]
    return schema === undefined || (part === undefined && isOptional?.(schema) === true) || mayPass(schema, part)
  }
