/** Finds out which members of a union a value may belong to. */
import { fieldOf, type Shape } from "./shape.ts"

export type Fields = Record<string, unknown>

export const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null

/** Rules a shape out quickly for an object or an array of the app, by its kind and by the fields that have fixed values. */
export const mayFit = (shape: Shape, value: Fields): boolean => {
  if (shape.kind === "array") return Array.isArray(value)
  if (shape.kind === "union") return shape.members.some((member) => mayFit(member.shape, value))
  if (shape.kind !== "object") return shape.kind !== "scalar"
  if (Array.isArray(value)) return false
  for (const [name, field] of shape.fields) {
    if (field.kind !== "scalar" || field.test === undefined) continue
    const part = value[name]
    if (part !== undefined && !isObject(part) && !field.test(part)) return false
  }
  return true
}

const partsFit = (shape: Shape, value: unknown): boolean => {
  switch (shape.kind) {
    case "object":
      if (!isObject(value) || Array.isArray(value)) return false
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

/** Whether a JSON value passes all the tests of a shape. It stands in for the schema of a member that can't validate on its own. */
export const fits = (shape: Shape | undefined, value: unknown): boolean =>
  shape === undefined || (partsFit(shape, value) && shape.test?.(value) !== false)
