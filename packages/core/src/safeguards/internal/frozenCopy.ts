/** Keeps one reader from changing a value that the next reader gets too. */
import { types } from "node:util"

/** Returns an empty object of the same kind for a plain object or an array, and `undefined` for anything else. */
const blankFor = (value: object): object | undefined => {
  if (types.isProxy(value)) return undefined
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype === Object.prototype) return {}
  if (prototype === null) return Object.create(null) as object
  return prototype === Array.prototype && Array.isArray(value) ? [] : undefined
}

/**
 * Returns a deeply frozen copy of the plain objects and arrays in a value. Instances of classes are kept as they are, with all that they
 * contain, because a copy would lose their private state. It runs none of the app's code, and handles cycles and any depth.
 */
export const frozenCopy = <A>(value: A): A => {
  if (typeof value !== "object" || value === null) return value
  const copies = new Map<object, object>()
  const copyOf = (part: unknown): unknown => {
    if (typeof part !== "object" || part === null) return part
    const copy = copies.get(part) ?? blankFor(part)
    if (copy !== undefined) copies.set(part, copy)
    return copy ?? part
  }
  const result = copyOf(value) as A
  // The loop also visits the parts that it adds.
  for (const [original, copy] of copies) {
    for (const key of Reflect.ownKeys(original)) {
      const property = Object.getOwnPropertyDescriptor(original, key) as PropertyDescriptor
      if ("value" in property) property.value = copyOf(property.value)
      // Assigning is several times as fast, but would run an inherited setter, such as that of `__proto__`.
      const isOrdinary = "value" in property && property.enumerable === true && !(key in copy)
      if (isOrdinary) (copy as Record<PropertyKey, unknown>)[key] = property.value
      else Object.defineProperty(copy, key, property)
    }
    Object.freeze(copy)
  }
  return result
}
