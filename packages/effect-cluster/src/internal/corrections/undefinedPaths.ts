/** Finds the `undefined` fields that the JSON of a payload leaves out, and puts them back into the decoded payload. */
import { isObjectKeyword } from "effect/Predicate"
import * as Schema from "effect/Schema"

export type Fields = Record<string, unknown>

/** The names and indexes that lead from a payload to one of its fields. */
export type Path = readonly [string, ...Array<string>]

/** This only follows what the encoded value has under the same name, so it never enters a cycle or a typed array. */
export function* undefinedPaths(value: Fields, encoded: Fields): Generator<Path> {
  for (const [name, field] of Object.entries(value)) {
    const encodedField = encoded[name]
    if (field === undefined && encodedField !== null) yield [name]
    if (!isObjectKeyword(field) || !isObjectKeyword(encodedField)) continue
    for (const path of undefinedPaths(field as Fields, encodedField as Fields)) yield [name, ...path]
  }
}

/** Adds a field if it is absent and its parent exists. Returns a function that removes it again. */
const addField = (parent: unknown, [name, ...rest]: Path): (() => void) | undefined => {
  if (!isObjectKeyword(parent)) return undefined
  if (Object.hasOwn(parent, name))
    return rest.length > 0 ? addField((parent as Fields)[name], rest as never) : undefined
  if (rest.length > 0) return undefined
  Reflect.defineProperty(parent, name, { value: undefined, configurable: true, enumerable: true, writable: true })
  return () => Reflect.deleteProperty(parent, name)
}

/** A later version of the schema may no longer accept `undefined`. A field of the payload that it refuses stays as it was read. */
export const restoreUndefined = (payload: Fields, paths: ReadonlyArray<Path>, schemas: Schema.Struct.Fields): void => {
  for (const [name, within] of Map.groupBy(paths, ([first]) => first)) {
    if (!Object.hasOwn(schemas, name)) continue
    const removals = within.map((path) => addField(payload, path))
    if (!Schema.is(schemas[name]!)(payload[name])) for (const remove of removals) remove?.()
  }
}
