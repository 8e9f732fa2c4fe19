/**
 * Checks that a transformation keeps the content of a free-form value, as one that only supplies a default does.
 *
 * A caller with a schema receives the input of a transformation. If that input lists no fields, it may be a whole row, of which the
 * function only picks a few. Only the result can show that. We count the fields wherever they are, because the rest of the schema may
 * move the value.
 */
import { isObject } from "./fits.ts"

/** How often each field occurs. A key consists of the field's name, and of its value if that is a scalar. */
export type FieldCounts = Map<string, number>

/** Calls `onField` for every field and item in the JSON of a value, apart from those that are `null`. */
const forEachField = (value: unknown, onField: (key: string) => void): void =>
  void JSON.stringify(value, (name, part: unknown) => {
    if (name !== "" && part !== null)
      onField(isObject(part) ? name : `${name}=${String(part as string | number | boolean)}`)
    if (part instanceof Map) return Object.fromEntries(part)
    if (part instanceof Set) return [...part]
    return typeof part === "bigint" ? undefined : part
  })

/** Counts the fields of the free-form `parts` in a copy. Call it before the schema runs, because that may modify the copy. */
export const countFields = (copy: unknown, parts: ReadonlySet<unknown>): FieldCounts => {
  const counts: FieldCounts = new Map()
  JSON.stringify(copy, (_, part: unknown) =>
    parts.has(part) ? forEachField(part, (key) => counts.set(key, (counts.get(key) ?? 0) + 1)) : part
  )
  return counts
}

/** Throws unless the result of a schema still has all the fields that were counted. It uses up `counts`. */
export const expectKept = (counts: FieldCounts, result: unknown): void => {
  forEachField(result, (key) => counts.has(key) && counts.set(key, (counts.get(key) as number) - 1))
  if (counts.values().some((count) => count > 0))
    throw new Error(
      "its schema removes or changes fields that it doesn't list, which the caller would still receive; list the fields that the transformation needs, or do that work in your handler"
    )
}
